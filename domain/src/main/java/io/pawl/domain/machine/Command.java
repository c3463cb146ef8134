// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.StoredResult;
import io.pawl.domain.seal.BoundEnvelope;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;

/**
 * A change to the replicated state. The {@link Slice} that defines it supplies its decoder.
 *
 * <p>Every member decides every command, in log order. A decision reads only the command and the
 * state, never a clock, a random number or a setting, so all members reach the same result.
 *
 * <pre>
 * 09 noop      version u8 = 2
 * 16 upgrade   version u8 = 2 | cluster_version u16 | members, each: id_len u16 | id
 * </pre>
 */
public interface Command {
  /**
   * Applies this command or refuses it. The {@link StateMachine} calls this once per request, and
   * discards the writes of a refused command. The order of the checks selects the stored refusal,
   * so it must not change.
   */
  StoredResult decide(CommandTransaction tx);

  /** Writes the opcode and the fields. A decoded command must yield its original bytes. */
  void writeTo(ByteWriter out);

  default Bytes encode() {
    ByteWriter out = new ByteWriter();
    writeTo(out);
    return out.toBytes();
  }

  /**
   * The cluster version that introduced this command, or the newest field that it uses. Older
   * releases cannot decode it. A field need not count once every supported cluster can decode it.
   */
  default ClusterVersion since() {
    return ClusterVersion.INITIAL;
  }

  /** The envelopes that this command carries, for tools that check their nonces. */
  default List<BoundEnvelope> envelopes() {
    return List.of();
  }

  /**
   * Estimates the memory that applying this command needs beyond its encoded size. All changes of
   * an entry are held in memory at once, and can be far larger than the entry.
   */
  default int applyWeight() {
    return 0;
  }

  default Priority priority() {
    return Priority.ROUTINE;
  }

  /** Whether this is a {@link Priority#REVOCATION} of something that still exists. */
  default boolean revokesSomethingIn(State state) {
    return false;
  }

  /** A command that withdraws access. */
  interface Revocation extends Command {
    @Override
    default Priority priority() {
      return Priority.REVOCATION;
    }

    @Override
    boolean revokesSomethingIn(State state);
  }

  /**
   * Raises the cluster version, unless it is that high already.
   *
   * @param members the ids of the members that support the target. The state does not know the
   *     membership, so it is the leader that checks them, before it appends the command
   */
  record Upgrade(ClusterVersion target, List<String> members) implements Command {
    static final int OPCODE = 0x16;

    public Upgrade {
      members = List.copyOf(members);
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      tx.raiseClusterVersion(target);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      target.writeTo(CommandHeader.write(out, OPCODE));
      members.forEach(out::string);
    }

    static Upgrade read(ByteReader in) {
      CommandHeader.requireCurrentFormat(in);
      return new Upgrade(ClusterVersion.read(in), in.listToEnd(each -> each.string("id")));
    }
  }

  /** Changes nothing. A member proposes it when it needs an entry at the end of the log. */
  record Noop() implements Command {
    static final int OPCODE = 0x09;

    @Override
    public StoredResult decide(CommandTransaction tx) {
      return tx.done();
    }

    @Override
    public Priority priority() {
      return Priority.ESSENTIAL;
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE);
    }

    static Noop read(ByteReader in) {
      CommandHeader.requireCurrentFormat(in);
      return new Noop();
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.succession;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.StoredResult;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.domain.row.Rows;
import io.pawl.domain.row.TableSpec;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.secrets.server.state.Rules;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Applies the entries with which Pawl 1.1 restored a backup, by handing over to a new cluster. This
 * release proposes none of them. It never runs a cluster that has handed over, because that can no
 * longer be upgraded.
 *
 * <pre>
 * command          opcode u8 = 1a | version u8 = 2 | kind u8, and then by kind:
 *                  hand_over 1: the successor, take_over 2: the predecessors, abandon 3: nothing
 * "!restore-fence" u64, the revision that last abandoned a restore
 * "!predecessors"  count u8 | each: cluster_id 16 | count u16 | nodes
 * "!successor"     cluster_id 16 | member_len u16 | first_member
 * </pre>
 */
public final class SuccessionSlice implements Slice, Rules.Owner {
  public static final int OPCODE = 0x1a;

  static final Bytes FENCE = Bytes.utf8("!restore-fence");
  private static final Bytes PREDECESSORS = Bytes.utf8("!predecessors");
  private static final Bytes SUCCESSOR = Bytes.utf8("!successor");

  private static final int HAND_OVER = 1;
  private static final int TAKE_OVER = 2;
  private static final int ABANDON = 3;

  /** A command, with the row that it stores. */
  private record Succession(int kind, Bytes row) implements Command {
    @Override
    public StoredResult decide(CommandTransaction tx) {
      switch (kind) {
        case HAND_OVER -> tx.put(SUCCESSOR, row);
        case TAKE_OVER -> tx.put(PREDECESSORS, row);
        default -> tx.put(FENCE, Rows.u64(tx.newRevision()));
      }
      if (kind != TAKE_OVER) {
        Rules.changed(tx);
      }
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(kind).bytes(row);
    }

    @Override
    public ClusterVersion since() {
      return ClusterVersion.V2;
    }

    static Succession read(ByteReader in) {
      int kind = CommandHeader.requireCurrentFormat(in).u8("kind");
      Function<ByteReader, ?> parser =
          switch (kind) {
            case HAND_OVER -> SuccessionSlice::readSuccessor;
            case TAKE_OVER -> SuccessionSlice::readPredecessors;
            case ABANDON -> nothing -> Bytes.EMPTY;
            default -> throw CoreError.ENTRY_MALFORMED.fault("Unknown succession %s.", kind);
          };
      Bytes row = in.bytes(in.remaining(), "row");
      var unused = Decoded.parse(row, CoreError.ENTRY_MALFORMED, parser).orElseThrow();
      return new Succession(kind, row);
    }
  }

  /** The id that the cluster had before its first handover, by which clients know it. */
  public static Optional<ClusterId> originalCluster(State state) {
    return state
        .get(PREDECESSORS, SuccessionSlice::readPredecessors)
        .flatMap(clusters -> clusters.stream().findFirst());
  }

  private static String readSuccessor(ByteReader in) {
    return "cluster %s on %s".formatted(ClusterId.read(in), in.string("first_member"));
  }

  private static List<ClusterId> readPredecessors(ByteReader in) {
    return in.list(
        in.u8("count"),
        each -> {
          ClusterId cluster = ClusterId.read(each);
          var unused = each.stringList("nodes");
          return cluster;
        });
  }

  @Override
  public List<Bytes> rulePrefixes() {
    return List.of(FENCE);
  }

  @Override
  public void declare(Schema schema) {
    schema.command(OPCODE, Succession::read);
    schema.tables(
        TableSpec.Content.CLUSTER,
        List.of(
            TableSpec.ofNumbers(FENCE),
            TableSpec.of(PREDECESSORS, SuccessionSlice::readPredecessors),
            TableSpec.of(SUCCESSOR, SuccessionSlice::readSuccessor)));
  }

  @Override
  public void restore(CommandTransaction tx) {
    tx.removeCommitted(PREDECESSORS);
    tx.removeCommitted(SUCCESSOR);
  }
}

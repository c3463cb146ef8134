// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.access.TokenChange;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.login.LoginChange;
import io.pawl.domain.login.SecretIdChange;
import io.pawl.domain.transit.TransitChange;
import io.pawl.domain.value.ValueChange.Put;
import io.pawl.domain.value.ValueChange.Undo;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import java.util.List;

/**
 * A command as it is submitted to the log.
 *
 * @param id the same in every attempt, so that the command takes effect at most once
 */
public record Proposal(RequestId id, Command command, Guard guard) {
  /** Every change to a value also rewrites its version history. */
  private static final int CHANGE_WEIGHT = 1 << 10;

  /** A change to a token or a secret ID rewrites its row and its index entries. */
  private static final int TOKEN_WEIGHT = 1 << 10;

  /** Deleting or trimming a transit key can remove 50,000 versions, so it fills an entry. */
  private static final int TRIM_WEIGHT = 1 << 20;

  /** A proposal that a member makes on its own behalf. */
  public Proposal(RequestId id, Command command) {
    this(id, command, Guard.NONE);
  }

  /** The lowest cluster version at which every member can decode both the command and the guard. */
  ClusterVersion since() {
    return command
        .since()
        .max(guard instanceof Guard.ByPremises ? ClusterVersion.V2 : ClusterVersion.INITIAL);
  }

  /** Whether it withdraws access, which must remain possible when a resource is exhausted. */
  public boolean isRevocation() {
    if (command instanceof Command.ChangeTokens tokens) {
      return tokens.change() instanceof TokenChange.Revoke;
    }
    if (command instanceof Command.ChangeSecretIds secretIds) {
      return secretIds.change() instanceof SecretIdChange.Destroy;
    }
    if (command instanceof Command.ChangeLogins logins) {
      return logins.change() instanceof LoginChange.DeleteRole;
    }
    // Only operators can change a principal's own policy, which is what `pawl deny` does.
    return command instanceof Command.DeletePolicy
        || command instanceof Command.RemoveMount
        || (command instanceof Command.PutPolicy put && put.policy().name().isOwnedByPrincipal());
  }

  /** Whether it is a revocation of a token, secret ID, role, policy or mount that still exists. */
  public boolean revokesSomethingIn(State state) {
    if (command instanceof Command.ChangeTokens tokens
        && tokens.change() instanceof TokenChange.Revoke revoke) {
      return state.tokens().stored(revoke.digest()).filter(token -> !token.isRevoked()).isPresent();
    }
    if (command instanceof Command.ChangeSecretIds secretIds
        && secretIds.change() instanceof SecretIdChange.Destroy destroy) {
      return state.secretIds().contains(destroy.mountId(), destroy.role(), destroy.digest());
    }
    if (command instanceof Command.ChangeLogins logins
        && logins.change() instanceof LoginChange.DeleteRole delete) {
      return state.logins().role(delete.mountId(), delete.name()).isPresent();
    }
    if (command instanceof Command.DeletePolicy delete) {
      return state.policies().get(delete.name()).isPresent();
    }
    return command instanceof Command.RemoveMount remove
        && state.mounts().get(remove.path()).isPresent();
  }

  /**
   * Estimates the memory that applying the command needs beyond its encoded size. All changes of an
   * entry are held in memory at once, and can be far larger than the entry: an undo, for example,
   * copies a whole ciphertext.
   */
  public int applyWeight() {
    if (command instanceof Command.Write write) {
      return write.changes().stream()
          .mapToInt(change -> change instanceof Undo ? Put.MAX_LENGTH : CHANGE_WEIGHT)
          .sum();
    }
    if (command instanceof Command.ChangeTokens tokens) {
      return TOKEN_WEIGHT
          * (tokens.change() instanceof TokenChange.Sweep sweep ? sweep.digests().size() : 1);
    }
    if (command instanceof Command.ChangeSecretIds secretIds) {
      return TOKEN_WEIGHT
          * (secretIds.change() instanceof SecretIdChange.Sweep sweep ? sweep.keys().size() : 1);
    }
    if (command instanceof Command.ChangeTransit transit) {
      return removesVersions(transit.change()) ? TRIM_WEIGHT : 0;
    }
    return command instanceof Command.SweepMount sweep ? CHANGE_WEIGHT * sweep.keys().size() : 0;
  }

  private static boolean removesVersions(TransitChange change) {
    return change instanceof TransitChange.Delete
        || (change instanceof TransitChange.Configure configure
            && configure.update().minAvailableVersion().isPresent());
  }

  /**
   * Encodes a log entry. Concurrent proposals are batched into one entry.
   *
   * <pre>
   * for each proposal: seen u64 | digest 16 | guard | length u32 | command
   * </pre>
   */
  public static Bytes encode(List<Proposal> proposals) {
    ByteWriter out = new ByteWriter();
    for (Proposal proposal : proposals) {
      Bytes command = CommandCodec.encode(proposal.command());
      proposal.id().writeTo(out);
      proposal.guard().writeTo(out).u32(command.length()).bytes(command);
    }
    return out.toBytes();
  }

  public static Decoded<List<Proposal>> decode(Bytes entry) {
    return Decoded.parse(entry, Sentinel.ENTRY_MALFORMED, in -> in.listToEnd(Proposal::read));
  }

  private static Proposal read(ByteReader in) {
    RequestId id = RequestId.read(in);
    Guard guard = Guard.read(in);
    Bytes command = in.bytes(in.u32("length"), "command");
    return new Proposal(id, CommandCodec.decode(command).orElseThrow(), guard);
  }
}

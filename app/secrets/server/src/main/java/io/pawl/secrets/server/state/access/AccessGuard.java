// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.access;

import io.pawl.domain.machine.Extension.Guard;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.restore.RestoreTable;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenTable;
import java.util.List;
import java.util.Optional;

/**
 * The state that a request was authorized against. Checking it again at apply time keeps a lagging
 * member from accepting a revoked credential. The same is true of a member whose store has been
 * tampered with. Changes to rules that the request does not rely on leave the guard valid.
 *
 * <pre>
 * none         00
 * premises     03 | reserved u64, all ones | count u16 | premises
 *                | has_token u8 | [token_digest 32 | at_ms u64]
 * </pre>
 */
public record AccessGuard(List<Premise> premises, Optional<Bearer> bearer) implements Guard {
  static final int KIND = 3;
  private static final long RESERVED = -1;

  public AccessGuard {
    premises = List.copyOf(premises);
  }

  public boolean holdsIn(State state) {
    return RestoreTable.outage(state).isEmpty()
        && bearer.stream().allMatch(token -> token.isValidIn(state))
        && premises.stream().allMatch(premise -> premise.holdsIn(state));
  }

  @Override
  public ByteWriter writeTo(ByteWriter out) {
    out.u8(KIND).u64(RESERVED).u16(premises.size());
    premises.forEach(premise -> premise.writeTo(out));
    return out.optional(bearer, token -> out.bytes(token.digest()).u64(token.at()));
  }

  static AccessGuard read(ByteReader in, Slices slices) {
    in.require(in.u64("reserved") == RESERVED, "The guard's reserved field has been used.");
    return new AccessGuard(
        in.list(in.u16("count"), each -> Premise.read(each, slices)),
        in.optional("has_token", Bearer::read));
  }

  /**
   * The token that a request was authenticated with.
   *
   * @param at the serving member's clock when it authorized the request, in Unix milliseconds
   */
  public record Bearer(Bytes digest, long at) {
    public Bearer {
      Token.requireDigest(digest);
    }

    private boolean isValidIn(State state) {
      return TokenTable.valid(state, digest, at).isPresent();
    }

    private static Bearer read(ByteReader in) {
      return new Bearer(in.bytes(Token.DIGEST_LENGTH, "token_digest"), in.u64("at_ms"));
    }
  }
}

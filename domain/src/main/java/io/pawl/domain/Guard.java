// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.access.Token;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;

/**
 * The state that a request was authorized against. The serving member may lag behind the leader, so
 * every member checks the guard again when it applies the proposal. This spares writes a read
 * barrier without letting a revoked credential through.
 *
 * <pre>
 * none         00
 * rules        01 | rules_version u64
 * token        02 | rules_version u64 | token_digest 32 | at_ms u64
 * premises     03 | rules_version u64 | count u16 | premises
 *                | has_token u8 | [token_digest 32 | at_ms u64]
 * </pre>
 */
public sealed interface Guard {
  Guard NONE = new None();

  /** Whether the authorization is still valid in this state. */
  boolean holdsIn(State state);

  ByteWriter writeTo(ByteWriter out);

  /** For a member's own proposals. */
  record None() implements Guard {
    @Override
    public boolean holdsIn(State state) {
      return true;
    }

    @Override
    public ByteWriter writeTo(ByteWriter out) {
      return out.u8(0);
    }
  }

  /** For a request without a token, at cluster version 1. Any change to a rule invalidates it. */
  record ByRules(long rulesVersion) implements Guard {
    @Override
    public boolean holdsIn(State state) {
      return state.rulesVersion() == rulesVersion;
    }

    @Override
    public ByteWriter writeTo(ByteWriter out) {
      return out.u8(1).u64(rulesVersion);
    }
  }

  /**
   * For the holder of a token, at cluster version 1.
   *
   * @param at the serving member's clock when it authorized the request, in Unix milliseconds
   */
  record ByToken(long rulesVersion, Bytes digest, long at) implements Guard {
    public ByToken {
      checkArgument(digest.length() == Token.DIGEST_LENGTH, "Not a token digest.");
    }

    @Override
    public boolean holdsIn(State state) {
      return state.rulesVersion() == rulesVersion && state.tokens().valid(digest, at).isPresent();
    }

    @Override
    public ByteWriter writeTo(ByteWriter out) {
      return out.u8(2).u64(rulesVersion).bytes(digest).u64(at);
    }
  }

  /**
   * For any client's request, from cluster version 2. Changes to rules that the request does not
   * rely on leave it valid.
   *
   * @param rulesVersion read before any premise was. While it is current, they need no check
   */
  record ByPremises(long rulesVersion, List<Premise> premises, Optional<Bearer> bearer)
      implements Guard {
    public ByPremises {
      premises = List.copyOf(premises);
    }

    @Override
    public boolean holdsIn(State state) {
      return bearer.stream().allMatch(token -> token.isValidIn(state))
          && (state.rulesVersion() == rulesVersion
              || premises.stream().allMatch(premise -> premise.holdsIn(state)));
    }

    @Override
    public ByteWriter writeTo(ByteWriter out) {
      out.u8(3).u64(rulesVersion).u16(premises.size());
      premises.forEach(premise -> premise.writeTo(out));
      return out.optional(bearer, token -> out.bytes(token.digest()).u64(token.at()));
    }
  }

  /**
   * The token that a request was authenticated with.
   *
   * @param at the serving member's clock when it authorized the request, in Unix milliseconds
   */
  record Bearer(Bytes digest, long at) {
    public Bearer {
      Token.requireDigest(digest);
    }

    private boolean isValidIn(State state) {
      return state.tokens().valid(digest, at).isPresent();
    }

    private static Bearer read(ByteReader in) {
      return new Bearer(in.bytes(Token.DIGEST_LENGTH, "token_digest"), in.u64("at_ms"));
    }
  }

  static Guard read(ByteReader in) {
    int kind = in.u8("guard");
    return switch (kind) {
      case 0 -> NONE;
      case 1 -> new ByRules(in.u64("rules_version"));
      case 2 ->
          new ByToken(
              in.u64("rules_version"),
              in.bytes(Token.DIGEST_LENGTH, "token_digest"),
              in.u64("at_ms"));
      case 3 ->
          new ByPremises(
              in.u64("rules_version"),
              in.list(in.u16("count"), Premise::read),
              in.optional("has_token", Bearer::read));
      default -> throw in.malformed(Sentinel.ENTRY_MALFORMED, "Unknown guard %02x.", kind);
    };
  }
}

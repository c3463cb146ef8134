// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.access.Token;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;

/**
 * The state that a request was authorized against. The serving member may lag behind the leader, so
 * every member checks the guard again when it applies the proposal. This spares writes a read
 * barrier without letting a revoked credential through.
 *
 * <pre>
 * none         00
 * rules        01 | rules_version u64
 * token        02 | rules_version u64 | token_digest 32 | at_ms u64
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

  /** For a request without a token. Only a change to the access rules can invalidate it. */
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
   * For the holder of a token.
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
      default -> throw in.malformed(Sentinel.ENTRY_MALFORMED, "Unknown guard %02x.", kind);
    };
  }
}

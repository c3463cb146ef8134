// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.token;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.Refusal;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.AccessRefusal;
import io.pawl.secrets.server.state.Revocation;
import java.util.List;
import java.util.Optional;

/** A change to the tokens. A valid token is only ever removed by revoking it. */
public sealed interface TokenChange extends Command {
  int OPCODE = 0x08;

  /** A change to a token rewrites its row and its index entries. */
  int WEIGHT = 1 << 10;

  @Override
  default int applyWeight() {
    return WEIGHT;
  }

  /**
   * Adds a token, if its parent is valid at the time of its creation, and records a person's login.
   */
  record Create(Token token) implements TokenChange {

    @Override
    public StoredResult decide(CommandTransaction tx) {
      if (TokenTable.stored(tx, token.digest()).isPresent()) {
        return Refusal.of(AccessRefusal.TOKEN_EXISTS);
      }
      if (!TokenTable.isValid(tx, token, token.createdAt())) {
        return Refusal.of(AccessRefusal.TOKEN_INVALID);
      }

      if (TokenTable.depth(tx, token) > TokenTable.MAX_DEPTH) {
        return Refusal.of(AccessRefusal.TOKEN_TOO_DEEP, TokenTable.MAX_DEPTH);
      }
      Optional<PersonRecord> signedIn =
          PersonRecord.of(token).filter(person -> person.lastLogin().isPresent());
      if (signedIn.isPresent() && !PersonTable.recordLogin(tx, signedIn.get())) {

        return Refusal.of(AccessRefusal.PEOPLE_FULL, PersonTable.MAX_BYTES_PER_METHOD);
      }
      TokenTable.add(tx, token);
      long limit = TokenTable.limitOf(tx, token.identity());
      return TokenTable.bytesOf(tx, token.identity().name()) > limit
          ? Refusal.of(AccessRefusal.TOKENS_FULL, limit)
          : tx.done();
    }

    @Override
    public Priority priority() {
      return Priority.CREDENTIAL;
    }

    @Override
    public void writeTo(ByteWriter out) {
      TokenCodec.write(CommandHeader.write(out, OPCODE).u8(1).bytes(token.digest()), token);
    }
  }

  /**
   * Moves a token's expiry, within the limits of its {@link Lifetime}.
   *
   * @param increment in milliseconds from {@code at}, or 0 for the token's own TTL
   */
  record Renew(Bytes digest, long at, long increment) implements TokenChange {
    public Renew {
      Token.requireDigest(digest);
      requireTime(at);
      checkArgument(
          increment >= 0 && increment <= Lifetime.LONGEST, "The increment is out of range.");
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      Optional<Token> token = TokenTable.valid(tx, digest, at);
      if (token.isEmpty()) {
        return Refusal.of(AccessRefusal.TOKEN_INVALID);
      }
      if (!token.get().spec().lifetime().renewable()) {
        return Refusal.of(AccessRefusal.TOKEN_NOT_RENEWABLE);
      }
      TokenTable.replace(tx, token.get(), token.get().renewed(at, increment));
      return tx.done();
    }

    @Override
    public Priority priority() {
      return Priority.CREDENTIAL;
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(2).bytes(digest).u64(at).u64(increment);
    }
  }

  /** Takes one of a token's limited uses. */
  record Use(Bytes digest, long at) implements TokenChange {
    public Use {
      Token.requireDigest(digest);
      requireTime(at);
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      Optional<Token> token = TokenTable.valid(tx, digest, at).filter(it -> !it.isUsedUp());
      if (token.isEmpty()) {
        return Refusal.of(AccessRefusal.TOKEN_INVALID);
      }
      TokenTable.replace(tx, token.get(), token.get().used(at));
      return tx.done();
    }

    @Override
    public Priority priority() {
      return Priority.CREDENTIAL;
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(3).bytes(digest).u64(at);
    }
  }

  /** Revokes a token, and with it all its descendants. */
  record Revoke(Bytes digest) implements TokenChange, Revocation {
    public Revoke {
      Token.requireDigest(digest);
    }

    /** Takes constant time. Descendants are invalid from now on, and sweeps remove them later. */
    @Override
    public StoredResult decide(CommandTransaction tx) {
      Optional<Token> stored = TokenTable.stored(tx, digest);
      if (TokenTable.hasChildren(tx, digest)) {
        stored.ifPresent(token -> TokenTable.replace(tx, token, token.revoked()));
      } else {
        stored.ifPresent(token -> TokenTable.remove(tx, token));
      }
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(4).bytes(digest);
    }

    @Override
    public boolean revokesSomethingIn(State state) {
      return TokenTable.stored(state, digest).filter(token -> !token.isRevoked()).isPresent();
    }
  }

  /**
   * Removes those of the tokens that are no longer valid and have no children.
   *
   * @param digests children before their parents
   */
  record Sweep(long at, List<Bytes> digests) implements TokenChange {
    public static final int MAX_TOKENS = 500;

    public Sweep {
      digests = List.copyOf(digests);
      digests.forEach(Token::requireDigest);
      checkArgument(digests.size() <= MAX_TOKENS, "A sweep covers at most %s tokens.", MAX_TOKENS);
    }

    /** The next sweep, or empty if no token has expired or been revoked. Scans the store. */
    public static Optional<Sweep> next(State state, long now) {
      List<Bytes> batch = TokenTable.obsolete(state, now, MAX_TOKENS);
      return batch.isEmpty() ? Optional.empty() : Optional.of(new Sweep(now, batch));
    }

    @Override
    public Priority priority() {
      return Priority.SWEEP;
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      for (Bytes digest : digests) {
        TokenTable.stored(tx, digest)
            .filter(
                token -> !TokenTable.isValid(tx, token, at) && !TokenTable.hasChildren(tx, digest))
            .ifPresent(token -> TokenTable.remove(tx, token));
      }
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u8(5).u64(at);
      digests.forEach(out::bytes);
    }

    @Override
    public int applyWeight() {
      return WEIGHT * digests.size();
    }
  }

  private static void requireTime(long millis) {
    checkArgument(millis >= 0 && millis < Long.MAX_VALUE / 2, "Invalid time %s.", millis);
  }

  static TokenChange read(ByteReader in) {
    CommandHeader.requireCurrentFormat(in);
    int kind = in.u8("kind");
    return switch (kind) {
      case 1 -> new Create(TokenCodec.readToken(TokenCodec.readDigest(in), in));
      case 2 -> new Renew(TokenCodec.readDigest(in), in.u64("at_ms"), in.u64("increment_ms"));
      case 3 -> new Use(TokenCodec.readDigest(in), in.u64("at_ms"));
      case 4 -> new Revoke(TokenCodec.readDigest(in));
      case 5 -> new Sweep(in.u64("at_ms"), in.listToEnd(TokenCodec::readDigest));
      default -> throw CoreError.ENTRY_MALFORMED.fault("Unknown token change %s.", kind);
    };
  }
}

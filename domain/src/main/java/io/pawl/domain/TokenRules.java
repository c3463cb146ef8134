// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import io.pawl.domain.Result.Done;
import io.pawl.domain.access.Token;
import io.pawl.domain.access.TokenChange;
import io.pawl.domain.fault.RefusalCode;
import io.pawl.domain.wire.Bytes;

/** Applies changes to tokens. A valid token is only ever removed by revoking it. */
record TokenRules(TokenTable tokens, long revision) {
  StoredResult decide(TokenChange change) {
    if (change instanceof TokenChange.Create create) {
      return create(create.token());
    }
    if (change instanceof TokenChange.Renew renew) {
      return tokens
          .valid(renew.digest(), renew.at())
          .map(token -> renew(token, renew))
          .orElseGet(TokenRules::invalid);
    }
    if (change instanceof TokenChange.Use use) {
      return tokens
          .valid(use.digest(), use.at())
          .filter(token -> !token.isUsedUp())
          .map(token -> replace(token, token.used(use.at())))
          .orElseGet(TokenRules::invalid);
    }
    if (change instanceof TokenChange.Revoke revoke) {
      return tokens.stored(revoke.digest()).map(this::revoke).orElseGet(this::done);
    }
    return sweep((TokenChange.Sweep) change);
  }

  StoredResult create(Token token) {
    if (tokens.stored(token.digest()).isPresent()) {
      return Refusal.of(RefusalCode.TOKEN_EXISTS);
    }
    if (!tokens.isValid(token, token.createdAt())) {
      return invalid();
    }

    if (tokens.depth(token) > TokenTable.MAX_DEPTH) {
      return Refusal.of(RefusalCode.TOKEN_TOO_DEEP, TokenTable.MAX_DEPTH);
    }
    tokens.add(token);
    return tokens.bytesOf(token.identity().name()) > TokenTable.MAX_BYTES_PER_PRINCIPAL
        ? Refusal.of(RefusalCode.TOKENS_FULL, TokenTable.MAX_BYTES_PER_PRINCIPAL)
        : done();
  }

  private StoredResult renew(Token token, TokenChange.Renew renew) {
    return token.spec().lifetime().renewable()
        ? replace(token, token.renewed(renew.at(), renew.increment()))
        : Refusal.of(RefusalCode.TOKEN_NOT_RENEWABLE);
  }

  /** Takes constant time. Descendants are invalid from now on, and sweeps remove them later. */
  private StoredResult revoke(Token token) {
    if (tokens.hasChildren(token.digest())) {
      return replace(token, token.revoked());
    }
    tokens.remove(token);
    return done();
  }

  private StoredResult sweep(TokenChange.Sweep sweep) {
    for (Bytes digest : sweep.digests()) {
      tokens
          .stored(digest)
          .filter(token -> !tokens.isValid(token, sweep.at()) && !tokens.hasChildren(digest))
          .ifPresent(tokens::remove);
    }
    return done();
  }

  private StoredResult replace(Token before, Token after) {
    tokens.replace(before, after);
    return done();
  }

  private StoredResult done() {
    return new Done(revision, 0);
  }

  private static StoredResult invalid() {
    return Refusal.of(RefusalCode.TOKEN_INVALID);
  }
}

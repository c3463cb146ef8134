// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenTable;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** How a request names the token that it concerns. Each way has its own path in policies. */
public sealed interface TokenRef {
  /** Ends the name of the operation, as in {@code renew-self}. */
  String suffix();

  /** The token, even if it is no longer valid. */
  CompletableFuture<Optional<Token>> find(Context.Read context);

  /** The token's accessor for the audit log, unless it is the caller's own. */
  List<String> resources();

  /** Returns the token that was found, or fails unless it can serve another request. */
  static Token requireUsable(Optional<Token> found, State state, long now) {
    return found
        .filter(token -> TokenTable.isUsable(state, token, now))
        .orElseThrow(() -> AccessError.TOKEN_NOT_FOUND.fault("There is no such valid token."));
  }

  /** The token that the request presents. */
  record Self() implements TokenRef {
    @Override
    public String suffix() {
      return "-self";
    }

    @Override
    public CompletableFuture<Optional<Token>> find(Context.Read context) {
      return completedFuture(context.token());
    }

    @Override
    public List<String> resources() {
      return List.of();
    }
  }

  /** The token whose secret has this digest. */
  record ByDigest(Bytes digest) implements TokenRef {
    @Override
    public String suffix() {
      return "";
    }

    @Override
    public CompletableFuture<Optional<Token>> find(Context.Read context) {
      return completedFuture(TokenTable.stored(context.state(), digest));
    }

    @Override
    public List<String> resources() {
      return List.of(Token.accessorOf(digest));
    }
  }

  /** The token with this public id. */
  record ByAccessor(String accessor) implements TokenRef {
    @Override
    public String suffix() {
      return "-accessor";
    }

    @Override
    public CompletableFuture<Optional<Token>> find(Context.Read context) {
      return context.blocking(() -> TokenTable.withAccessor(context.state(), accessor));
    }

    /** Omits a malformed accessor, which may be a secret that was pasted in the wrong place. */
    @Override
    public List<String> resources() {
      return Token.isAccessor(accessor) ? List.of(accessor) : List.of();
    }
  }
}

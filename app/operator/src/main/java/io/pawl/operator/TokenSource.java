// SPDX-License-Identifier: Apache-2.0
package io.pawl.operator;

import static com.google.common.base.Preconditions.checkArgument;

import java.net.http.HttpResponse;
import java.util.function.Function;

/** Supplies the bearer tokens of a transport. An application's nodes accept only certificates. */
public interface TokenSource extends AutoCloseable {

  /** Creates the token source of one transport. */
  @FunctionalInterface
  interface Factory {
    /**
     * Creates a token source, which sends nothing until it is asked for a token.
     *
     * @param send sends a request with retries, and adds no token to it
     */
    TokenSource open(Function<Call, HttpResponse<byte[]>> send);
  }

  /** Returns a factory whose sources always supply the same token. */
  static Factory of(String token) {
    checkArgument(
        token.matches("[!-~]+"), "Token must be non-empty printable ASCII without spaces.");
    return send -> () -> token;
  }

  /** Returns the token for the next request. */
  String token();

  /** Whether this source can replace a token that the cluster has rejected. */
  default boolean canReplaceToken() {
    return false;
  }

  /** Forgets the token of a request that the cluster has rejected, unless it has been replaced. */
  default void discardTokenOf(Call rejected) {}

  @Override
  default void close() {}
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import io.pawl.domain.wire.Bytes;
import java.util.Optional;

/**
 * The credentials that a request presents. The {@link Authenticator} verifies them.
 *
 * @param address the client's IP address
 * @param token the digest of the bearer token
 */
public record Caller(String address, Optional<Certificate> certificate, Optional<Bytes> token) {

  /**
   * A client certificate that passed the TLS handshake, possibly long ago.
   *
   * @param isMember whether it is a member's certificate
   * @param expiresAt when the first certificate of its chain expires, in Unix milliseconds
   */
  public record Certificate(String name, boolean isMember, long expiresAt) {}

  Caller withoutToken() {
    return new Caller(address, certificate, Optional.empty());
  }
}

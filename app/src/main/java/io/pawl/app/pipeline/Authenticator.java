// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.pipeline;

import io.pawl.domain.Tables;
import io.pawl.domain.access.Principal;
import io.pawl.domain.access.Token;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.util.Optional;
import java.util.Set;

/**
 * Turns credentials into a principal. A token takes precedence over a certificate.
 *
 * @param hasTls without TLS, a caller without a token is {@linkplain Principal#UNRESTRICTED
 *     unrestricted}
 * @param operators the certificate names that are operators
 */
public record Authenticator(boolean hasTls, Set<String> operators) {

  /** A principal, and the token that established it, if any. */
  record Identity(Principal principal, Optional<Token> token) {
    static final Identity ANONYMOUS = new Identity(Principal.ANONYMOUS, Optional.empty());
  }

  /**
   * Authenticates a caller.
   *
   * @throws Fault {@code TOKEN_UNKNOWN}, which depends on the state, or {@code NOT_AUTHENTICATED},
   *     which does not
   */
  Identity authenticate(Caller caller, Tables tables, long now) {
    if (caller.token().isEmpty()) {
      return new Identity(byConnection(caller, now), Optional.empty());
    }
    Token token =
        tables
            .token(caller.token().get())
            .filter(known -> !known.isExpiredAt(now))
            .orElseThrow(() -> new Fault(Sentinel.TOKEN_UNKNOWN, ""));
    return new Identity(Principal.client(token.name(), token.operator()), Optional.of(token));
  }

  /** The principal that the connection alone establishes. */
  Principal byConnection(Caller caller, long now) {
    if (!hasTls) {
      return Principal.UNRESTRICTED;
    }
    Caller.Certificate certificate =
        caller
            .certificate()
            .orElseThrow(() -> new Fault(Sentinel.NOT_AUTHENTICATED, "No client certificate."));
    if (certificate.expiresAt() <= now) {
      throw new Fault(
          Sentinel.NOT_AUTHENTICATED,
          "The certificate of %s has expired.".formatted(certificate.name()));
    }
    return certificate.isMember()
        ? new Principal(certificate.name(), Principal.Kind.MEMBER)
        : Principal.client(certificate.name(), operators.contains(certificate.name()));
  }
}

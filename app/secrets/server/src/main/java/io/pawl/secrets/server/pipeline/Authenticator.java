// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import io.pawl.core.internal.replica.clock.ClockReading;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Principal;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenTable;
import java.util.Set;

/**
 * Verifies credentials.
 *
 * @param hasTls whether the node has TLS, even if a request arrives on its plain port. Without TLS,
 *     a caller without a token is {@linkplain Principal#UNRESTRICTED unrestricted}
 * @param operators the certificate names that are operators
 */
public record Authenticator(boolean hasTls, Set<String> operators) {
  /** Mentions key types, because a client omits a certificate of an unsupported type (ADR 0077). */
  private static final String NO_CERTIFICATE =
      "No client certificate or token. If a certificate is configured, check that its key is RSA,"
          + " P-256 or P-384, and that no proxy terminates TLS.";

  /** Whom to charge for a request, judging by this state alone. It grants no permissions. */
  Account accountOf(Caller caller, State state, AclCache acls, ClockReading time) {
    try {
      return Account.of(
          caller
              .token()
              .map(digest -> byToken(digest, state, time).identity())
              .map(identity -> identity.principal(acls.get(identity, state).acl()))
              .orElseGet(() -> byConnection(caller, time)));
    } catch (Fault unverified) {
      return Account.anonymous(caller.address());
    }
  }

  /** The token with this digest. Throws {@code TOKEN_UNKNOWN}, which a later state may revise. */
  Token byToken(Bytes digest, State state, ClockReading time) {
    return time.evaluate(now -> TokenTable.valid(state, digest, now))
        .orElseThrow(
            () -> AccessError.TOKEN_UNKNOWN.fault("The token is invalid, expired or revoked."));
  }

  /** The principal of the connection. Throws {@code NOT_AUTHENTICATED}, which is final. */
  Principal byConnection(Caller caller, ClockReading time) {
    if (!hasTls) {
      return Principal.UNRESTRICTED;
    }
    Caller.Certificate certificate =
        caller.certificate().orElseThrow(() -> ApiError.NOT_AUTHENTICATED.fault(NO_CERTIFICATE));
    if (time.evaluate(now -> certificate.expiresAt() <= now)) {
      throw ApiError.NOT_AUTHENTICATED.fault(
          "The certificate of %s has expired.", certificate.name());
    }
    if (certificate.isMember()) {
      return new Principal(certificate.name(), Principal.Kind.MEMBER);
    }
    if (!Principal.isAvailable(certificate.name())) {
      throw ApiError.NOT_AUTHENTICATED.fault(
          "The certificate's name is too long, or starts with %s.", Principal.ASSIGNED);
    }
    return Principal.client(certificate.name(), operators.contains(certificate.name()));
  }

  /** The identity of a client certificate with this name. */
  Identity identityOf(String name) {
    return Identity.named(name, operators.contains(name));
  }
}

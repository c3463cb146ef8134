// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.pawl.domain.fault.Fault;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.Map;

/// Keeps the token of a [KeyServiceClient] from expiring. It renews each new token at once, and
/// again whenever a third of the token's TTL has passed. Not thread-safe.
final class TokenRenewal {
  private static final System.Logger LOG = System.getLogger(KeyServiceClient.class.getName());
  private static final int RENEWALS_PER_TTL = 3;

  /// The TTL to assume for a token that the service refuses to renew, so that renewal is tried
  /// again.
  private static final long UNKNOWN_TTL_SECONDS = 180;

  private final KeyServiceClient service;
  private final URI endpoint;

  /// The token for which the next renewal is scheduled. An agent may replace it in its file.
  private String scheduledToken = "";

  private long dueNanos;

  /// Whether the service has ever renewed the current token.
  private boolean hasProvedRenewable;

  /// Keeps a persistent failure from being logged at every attempt.
  private String lastFailure = "";

  // The response to a renewal, in the service's JSON.
  private record Renewal(Lease auth) {}

  private record Lease(long leaseDuration) {}

  TokenRenewal(KeyServiceClient service, String keyUrl) {
    this.service = service;
    this.endpoint = URI.create(keyUrl).resolve("/v1/auth/token/renew-self");
  }

  /// Must be called periodically. A failure is logged, and the next call tries again.
  void renewIfDue() {
    try {
      String token = service.readToken();
      boolean isNew = !token.equals(scheduledToken);
      if (isNew) {
        hasProvedRenewable = false;
      }
      if (isNew || System.nanoTime() - dueNanos >= 0) {
        dueNanos = System.nanoTime() + SECONDS.toNanos(renew()) / RENEWALS_PER_TTL;
        scheduledToken = token;
      }
      lastFailure = "";
    } catch (Fault e) {
      if (!e.detail().equals(lastFailure) && !service.isClosed()) {
        LOG.log(System.Logger.Level.WARNING, "Cannot renew the KEK's token. " + e.detail());
      }
      lastFailure = e.detail();
    }
  }

  /// Returns the new TTL in seconds. Some tokens, such as a root token, cannot be renewed, so a
  /// refusal is a failure only for a token that was renewed before.
  private long renew() {
    HttpResponse<String> response = service.post(endpoint, Map.of());
    if (response.statusCode() == 400 && !hasProvedRenewable) {
      return UNKNOWN_TTL_SECONDS;
    }
    long ttl = KeyServiceClient.bodyOf(response, Renewal.class).auth().leaseDuration();
    hasProvedRenewable = true;
    return ttl;
  }
}

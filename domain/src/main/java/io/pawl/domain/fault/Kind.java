// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

/// The category of a [Sentinel]. Response statuses and retry decisions derive from it.
public enum Kind {
  INVALID(Retry.NEVER),
  FORBIDDEN(Retry.NEVER),
  NOT_FOUND(Retry.NEVER),
  CONFLICT(Retry.NEVER),
  REQUEST_TOO_LARGE(Retry.NEVER),
  CORRUPT(Retry.NEVER),
  /// A setting, a file or a connection of this process is unusable.
  ENVIRONMENT(Retry.NEVER),
  /// The request was prepared against a state that has since changed.
  STALE(Retry.IMMEDIATELY),
  NO_QUORUM(Retry.SHORTLY),
  /// The request may have taken effect, or may still do so.
  UNRESOLVED(Retry.IF_IDEMPOTENT),
  OVERLOADED(Retry.WITH_BACKOFF),
  NO_SPACE(Retry.ONCE_RESOLVED),
  /// The state machine did not consider the command at all.
  NOT_ADMITTED(Retry.ONCE_RESOLVED),
  /// A service outside the cluster has failed, such as the one that holds the KEK.
  DEPENDENCY_FAILED(Retry.ONCE_RESOLVED),
  NOT_SERVING(Retry.ELSEWHERE),
  STORE_FAILED(Retry.ELSEWHERE),
  BUG(Retry.ELSEWHERE);

  /// When or where the same request can have another outcome.
  public enum Retry {
    /// The failure is final for this request, so it should not be retried unchanged.
    NEVER,
    IMMEDIATELY,
    SHORTLY,
    WITH_BACKOFF,
    /// Shortly, but only if the request may safely take effect twice.
    IF_IDEMPOTENT,
    /// After the cause has been removed, which may take an operator.
    ONCE_RESOLVED,
    /// On another member.
    ELSEWHERE;

    /// Whether a retry is safe even for a request that is not idempotent, and can succeed without
    /// anybody's intervention.
    public boolean isAutomatic() {
      return this != NEVER && this != IF_IDEMPOTENT && this != ONCE_RESOLVED;
    }
  }

  private final Retry retry;

  Kind(Retry retry) {
    this.retry = retry;
  }

  public Retry retry() {
    return retry;
  }
}

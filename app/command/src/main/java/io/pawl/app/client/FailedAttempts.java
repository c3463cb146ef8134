// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.client;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Kind;
import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.Set;

/// What the failed attempts of one call mean together. Once an attempt of a write may have taken
/// effect, the error of a later attempt must not claim that the call had none.
final class FailedAttempts {
  /// Failures which guarantee that the attempt has not taken effect, and never will.
  private static final Set<Kind> NO_EFFECT =
      Set.of(Kind.STALE, Kind.NO_QUORUM, Kind.OVERLOADED, Kind.DEPENDENCY_FAILED, Kind.NOT_SERVING);

  /// The errors that a member can return without checking for an earlier attempt's result:
  /// Forbidden, Internal Server Error and Insufficient Storage.
  private static final Set<Integer> INCONCLUSIVE_STATUS_CODES = Set.of(403, 500, 507);

  private final Call call;
  private boolean mayHaveCommitted;
  private int permanentInARow;

  /// The last error that a member reported, which says more than a later attempt's timeout.
  private Optional<Fault> lastReported = Optional.empty();

  FailedAttempts(Call call) {
    this.call = call;
  }

  /// Records an attempt, and whether a member responded to it.
  void add(Fault failure, boolean hasResponse) {
    boolean isPermanent = Failures.isPermanent(failure);
    boolean hadNoEffect =
        call.isRead() || isPermanent || NO_EFFECT.contains(failure.sentinel().kind());
    mayHaveCommitted |= !hadNoEffect;
    permanentInARow = isPermanent ? permanentInARow + 1 : 0;
    if (hasResponse) {
      lastReported = Optional.of(failure);
    }
  }

  /// How many of the latest attempts failed for a [permanent][Failures#isPermanent] reason.
  int permanentInARow() {
    return permanentInARow;
  }

  /// Returns a response, unless it refuses a call that an earlier attempt may have committed.
  HttpResponse<byte[]> requireConclusive(HttpResponse<byte[]> response) {
    if (mayHaveCommitted && INCONCLUSIVE_STATUS_CODES.contains(response.statusCode())) {
      throw CoreError.OUTCOME_UNKNOWN.fault(
          Responses.faultOf(response), "The response was lost, and a retry was refused.");
    }
    return response;
  }

  /// Returns the error of the whole call, given that of its last attempt.
  Fault faultOfCall(Fault last) {
    return mayHaveCommitted
        ? new Fault(CoreError.OUTCOME_UNKNOWN, lastReported.orElse(last).detail(), last)
        : last;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.election;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/// Stops this member from requesting votes while it is unable to lead, for example because it
/// cannot unwrap its keys.
///
/// Ratis has no hook that runs before an election, so this patch fails the outgoing vote requests
/// instead. The pre-vote then fails, and the candidate retries later without increasing its term.
public final class UnfitCandidatePatch {
  private UnfitCandidatePatch() {}

  /// Must be called before each vote request is sent.
  ///
  /// @param notReadyReason the reason why this member cannot lead, or empty if it can
  public static void requireEligible(Supplier<Optional<String>> notReadyReason) throws IOException {
    Optional<String> reason = notReadyReason.get();
    if (reason.isPresent()) {
      throw new IOException("This member is not eligible for election. " + reason.get());
    }
  }
}

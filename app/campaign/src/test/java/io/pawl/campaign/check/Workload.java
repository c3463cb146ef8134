// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.check;

import io.pawl.core.harness.MemberClient;
import java.util.List;

/// Requests that clients send during faults, and the property that their outcomes must have.
public interface Workload {
  /// Clients include this in what they write, and it must appear in no member's files.
  String SECRET = "s3cret-Vq8x-";

  /// Sends a few requests to a member, which may be unavailable. Called concurrently.
  void step(MemberClient member);

  /// Checks everything that has happened so far. No step is running, and the members have
  /// recovered.
  ///
  /// @throws AssertionError if the property is violated
  void verify(List<MemberClient> members);

  /// Returns the number of operations that have had a definite outcome.
  long operations();
}

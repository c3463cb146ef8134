// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign.check;

import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.util.List;

/** Requests that clients send during faults, and the property that their outcomes must have. */
public interface Workload {

  /** Sends a few requests to a member, which may be unavailable. Called concurrently. */
  void step(TestHttpClient member);

  /**
   * Checks everything that has happened so far. No step is running, and the members have recovered.
   *
   * @throws AssertionError if the property is violated
   */
  void verify(List<TestHttpClient> members);

  /** Returns the number of operations that have had a definite outcome. */
  long operations();
}

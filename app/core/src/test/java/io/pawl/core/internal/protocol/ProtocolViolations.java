// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol;

import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.jobs.Job;
import java.time.Duration;

/// Runs a job, and reaches the state machine, although only through other classes.
interface ProtocolViolations {
  default Object runsAJob(Replica replica, Job job) {
    return replica.onLeader(Duration.ZERO, job);
  }
}

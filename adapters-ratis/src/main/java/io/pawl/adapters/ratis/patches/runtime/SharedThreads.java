// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.runtime;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.pawl.adapters.ratis.timing.SharedTimer;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.Timers;
import java.lang.management.ManagementFactory;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/// Keeps the threads of [Timers] and [SharedTimer] running while any log in the JVM is open. When
/// the last log closes, it runs the shared timer's pending tasks early, so that its threads can
/// end.
public final class SharedThreads {
  @GuardedBy("SharedThreads.class")
  private static int openLogs;

  private SharedThreads() {}

  /// Keeps the threads until the result is closed, which must happen only once.
  public static synchronized AutoCloseable retain() {
    ResourceStack retained = new ResourceStack();
    retained.add(Timers.retain());
    retained.add(SharedThreads::release);
    openLogs++;
    return retained;
  }

  private static synchronized void release() throws MalformedObjectNameException {
    if (--openLogs == 0 && !isAnyServerRunning()) {
      SharedTimer.drain();
      // Drain again: when Ratis logs an expired timeout, it schedules another task to summarize
      // similar log lines.
      SharedTimer.drain();
    }
  }

  /// The application may run Ratis servers of its own, whose timeouts must not expire early. Ratis
  /// registers an MBean for each running server.
  private static boolean isAnyServerRunning() throws MalformedObjectNameException {
    ObjectName servers = new ObjectName("Ratis:service=RaftServer,*");
    return !ManagementFactory.getPlatformMBeanServer().queryNames(servers, null).isEmpty();
  }
}

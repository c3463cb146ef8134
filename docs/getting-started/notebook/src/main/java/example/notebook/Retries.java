// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.log.LogError;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Waits out elections, membership changes and key rotations. */
final class Retries {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofMillis(100);

  private Retries() {}

  /** Returns the first successful result, or throws the fault that ended the attempts. */
  static <T> T call(Supplier<T> attempt) {
    long started = System.nanoTime();
    while (true) {
      try {
        return attempt.get();
      } catch (Fault | CompletionException e) {
        Throwable cause = e instanceof CompletionException ? e.getCause() : e;
        if (!(cause instanceof Fault fault)) {
          throw e;
        }
        if (!isTransient(fault.sentinel()) || System.nanoTime() - started > TIMEOUT.toNanos()) {
          throw fault;
        }
      }
      Uninterruptibles.sleepUninterruptibly(PAUSE);
    }
  }

  private static boolean isTransient(Sentinel sentinel) {
    // All members run in this process, so one that seems to be missing is only slow.
    if (sentinel == LogError.MEMBERS_MISSING) {
      return true;
    }
    return switch (sentinel.kind().retry()) {
      case IMMEDIATELY, SHORTLY, WITH_BACKOFF -> true;
      case NEVER, ONCE_RESOLVED, ELSEWHERE -> false;
    };
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.jobs;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import java.util.Arrays;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Interprets whatever a request or a step has thrown.
public final class Failures {
  private static final Logger LOG = LoggerFactory.getLogger(Failures.class);

  private Failures() {}

  /// The exception with which a step has failed, without the wrapper that a future adds.
  public static Throwable causeOf(Throwable thrown) {
    return thrown instanceof CompletionException && thrown.getCause() != null
        ? causeOf(thrown.getCause())
        : thrown;
  }

  /// The fault that a client is told about. Anything unexpected is logged as a bug.
  public static Fault faultOf(Throwable thrown) {
    return switch (causeOf(thrown)) {
      case Fault fault -> fault;
      case IllegalArgumentException malformed ->
          new Fault(CoreError.INPUT_MALFORMED, String.valueOf(malformed.getMessage()), malformed);
      case RejectedExecutionException _ -> StoreError.STORE_CLOSED.fault("The node is stopping.");
      case Throwable bug -> logAsBug(bug);
    };
  }

  private static Fault logAsBug(Throwable cause) {
    // The exception's message is left out, because it may quote a secret from the request.
    LOG.error(
        "A request failed because of a bug: {} {}",
        cause.getClass().getName(),
        Arrays.toString(cause.getStackTrace()));
    return CoreError.INTERNAL_ERROR.fault("Unexpected %s.", cause.getClass().getSimpleName());
  }

  /// Whether some work has failed only because its member or its node is stopping.
  public static boolean isDueToShutdown(Throwable thrown) {
    Throwable cause = causeOf(thrown);
    return cause instanceof RejectedExecutionException
        || (cause instanceof Fault fault && fault.sentinel() == StoreError.STORE_CLOSED);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.call;

import io.pawl.core.internal.replica.transaction.Run;

/// Carries an exception of the application through a call, so that it reaches the caller as it was
/// thrown. Without this wrapper, Pawl could mistake it for one of its own failures, and a future
/// would strip it if it is a `CompletionException`.
public final class ApplicationException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  final Throwable thrown;

  private ApplicationException(Throwable thrown) {
    super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    this.thrown = thrown;
  }

  /// Returns the exception that a call's failure carries, or else that failure itself.
  public static Throwable unwrap(Throwable failure) {
    return failure instanceof ApplicationException own ? own.thrown : failure;
  }

  /// Returns a function that wraps whatever the given one throws.
  static <T> Run.Function<T> wrapping(Run.Function<T> function) {
    return run -> {
      try {
        return function.apply(run);
      } catch (Throwable thrown) {
        throw new ApplicationException(thrown);
      }
    };
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import io.pawl.domain.fault.Fault;
import java.util.Optional;

/** The outcome of a request. */
public sealed interface Outcome<T> {

  /** The operation completed. */
  record Success<T>(T value) implements Outcome<T> {}

  /**
   * The operation was refused, or failed.
   *
   * @param idempotencyKey present if the outcome is unknown: the key under which a retry is safe
   */
  record Failure<T>(Fault fault, Optional<String> idempotencyKey) implements Outcome<T> {}

  /** Returns the value, or throws the fault. */
  default T orThrow() {
    if (this instanceof Failure<T> failure) {
      throw failure.fault();
    }
    return ((Success<T>) this).value();
  }
}

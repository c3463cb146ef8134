// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Kind.Retry;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.Result.Refused;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** The idempotency key that all attempts at a request share, and what is known of their outcome. */
final class Attempts {
  private static final int KEY_RANDOM_BYTES = 16;

  private final Environment environment;
  private final Optional<String> clientKey;

  /** The proposals that may still commit. */
  private final Set<RequestId> unresolved = new HashSet<>();

  private @Nullable String generatedKey;
  private boolean isConfirmed;
  private boolean mayHaveApplied;

  Attempts(Environment environment, Optional<String> clientKey) {
    this.environment = environment;
    this.clientKey = clientKey;
  }

  String idempotencyKey() {
    return clientKey.orElseGet(this::generatedKey);
  }

  String generatedKey() {
    if (generatedKey == null) {
      byte[] random = environment.entropy().nextBytes(KEY_RANDOM_BYTES).array();
      long revision = environment.state().revision();
      generatedKey = revision + "-" + HexFormat.of().formatHex(random);
    }
    return generatedKey;
  }

  /** Records the result of a proposal, and returns it. */
  Result observe(RequestId id, Result result) {
    if (result instanceof Result.Unknown) {
      unresolved.add(id);
    } else if (isStored(result)) {
      isConfirmed = true;
      unresolved.remove(id);
      mayHaveApplied |= result instanceof Done;
    }
    return result;
  }

  /** A refusal that is not stored says nothing about earlier attempts with the same id. */
  private static boolean isStored(Result result) {
    return !(result instanceof Refused refused) || refused.sentinel().kind().retry() == Retry.NEVER;
  }

  /**
   * Makes the next attempt generate another key. Returns false if the key is the client's, or if
   * the request could then take effect twice.
   */
  boolean discardGeneratedKey() {
    if (generatedKey == null || mayHaveTakenEffect()) {
      return false;
    }
    generatedKey = null;
    return true;
  }

  /** Records how a step that is not a proposal ended. */
  void observeStep(@Nullable Throwable thrown) {
    Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
    mayHaveApplied =
        thrown == null
            || (cause instanceof Fault fault && fault.sentinel().kind().retry() == Retry.SHORTLY);
  }

  void observeBarrier(boolean passed) {
    isConfirmed |= passed;
  }

  /** Whether a barrier or a decided proposal has ruled out that the request saw a stale state. */
  boolean isConfirmed() {
    return isConfirmed;
  }

  boolean mayHaveTakenEffect() {
    return mayHaveApplied || !unresolved.isEmpty();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.pipeline;

import io.pawl.domain.RequestId;
import io.pawl.domain.Result;
import io.pawl.domain.Result.Done;
import io.pawl.domain.Result.Refused;
import io.pawl.domain.State;
import io.pawl.domain.fault.Sentinel;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The idempotency key that all attempts at a request share, and what is known of their outcome. */
final class Attempts {
  private static final int KEY_RANDOM_BYTES = 16;

  /** These refusals are not stored, so they say nothing about earlier attempts with the same id. */
  private static final Set<Sentinel> UNDECIDED =
      EnumSet.of(
          Sentinel.NO_LEADER,
          Sentinel.OVERLOADED,
          Sentinel.DISK_SPACE_LOW,
          Sentinel.MEMBERS_CHANGING,
          Sentinel.UPGRADE_REQUIRED,
          Sentinel.AUTHORIZATION_STALE,
          Sentinel.KEY_REPLACED,
          Sentinel.REQUEST_FORGOTTEN);

  private static final Set<Sentinel> UNFINISHED =
      EnumSet.of(Sentinel.NO_LEADER, Sentinel.MEMBERS_CHANGING);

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
      long revision = new State(environment.state()).revision();
      generatedKey = revision + "-" + HexFormat.of().formatHex(random);
    }
    return generatedKey;
  }

  /** Records the result of a proposal, and returns it. */
  Result observe(RequestId id, Result result) {
    if (result instanceof Result.Unknown) {
      unresolved.add(id);
    } else if (result instanceof Refused refused && UNDECIDED.contains(refused.sentinel())) {
      if (refused.sentinel() == Sentinel.REQUEST_FORGOTTEN && !mayHaveTakenEffect()) {
        // This member lagged so far behind that the revision in its key was already too old.
        generatedKey = null;
      }
    } else {
      isConfirmed = true;
      unresolved.remove(id);
      mayHaveApplied |= result instanceof Done;
    }
    return result;
  }

  /** Records how a step that is not a proposal ended. */
  void observeStep(@Nullable Throwable thrown) {
    mayHaveApplied = thrown == null || UNFINISHED.contains(Pipeline.faultOf(thrown).sentinel());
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

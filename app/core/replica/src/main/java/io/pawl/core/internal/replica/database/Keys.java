// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.database;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.core.internal.replica.keys.KeyLifecycle;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.keyring.KeyChange;
import io.pawl.domain.keyring.KeyTable;
import io.pawl.domain.log.Result;
import io.pawl.domain.log.Result.Done;
import io.pawl.ports.kek.KekReplacement;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The cluster's data encryption keys. Calls behave like those of the {@code Database}.
 *
 * <pre>{@code
 * DekId old = keys.active(Purpose.STORAGE).join();
 * keys.rotate(Purpose.STORAGE).join();
 * keys.retire(old).join();
 * }</pre>
 */
public final class Keys {
  private final Calls calls;

  Keys(Calls calls) {
    this.calls = calls;
  }

  /** Lists the keys, and what depends on each. */
  public CompletableFuture<KeyLifecycle.Listing> list() {
    return calls.run((member, call) -> completedFuture(member.keyLifecycle().list(call.state())));
  }

  /** Returns the key that encrypts new data. */
  public CompletableFuture<DekId> active(Purpose purpose) {
    return calls.run(
        (member, call) -> completedFuture(member.cipher().ring().active(purpose).id()));
  }

  /** Activates a new key. The leader then re-encrypts the stored rows in the background. */
  public CompletableFuture<RingKey> rotate(Purpose purpose) {
    return calls.run(
        (member, call) ->
            member.keyLifecycle().rotate(purpose, member.ports().clock().read(), call));
  }

  /** Sets the age at which the leader rotates both keys: at least an hour, or zero for never. */
  public CompletableFuture<Done> scheduleRotation(Duration period) {
    return calls.run(
        (member, call) ->
            call.propose(new KeyChange.ScheduleRotation(period.toMillis()))
                .thenApply(Result::orThrow));
  }

  /**
   * Destroys a key that is no longer active, once nothing needs it. This waits for re-encryption
   * while that makes progress, and has every member compact its log, so all must be running.
   * Earlier backups still contain the key. Idempotent.
   */
  public CompletableFuture<Done> retire(DekId key) {
    AtomicLong fewest = new AtomicLong(Long.MAX_VALUE);
    Call.Body<Done> attempt =
        (member, call) -> {
          long left = KeyTable.ciphertextsUnder(call.state(), key);
          if (left < fewest.getAndAccumulate(left, Math::min)) {
            call.extend();
          }
          boolean isInLogs =
              KeyTable.get(call.state(), key)
                  .filter(it -> it.purpose() == Purpose.RAFT)
                  .isPresent();
          CompletableFuture<?> compacted =
              isInLogs ? member.cluster().compactAll() : completedFuture(key);
          return call.resume(compacted).thenCompose(done -> member.retirement().retire(key, call));
        };
    return calls
        .runLong(Set.of(CoreError.KEY_IN_USE, ClusterError.KEY_IN_LOG), attempt)
        .thenCompose(this::compact);
  }

  /**
   * Wraps all keys with the new KEK, once every node runs with a {@link KekReplacement}. After this
   * has succeeded, only earlier backups need the old KEK. Idempotent.
   */
  public CompletableFuture<KeyLifecycle.Rewrapped> rewrap() {
    return calls
        .<KeyLifecycle.Rewrapped>run((member, call) -> member.keyLifecycle().rewrap(call))
        .thenCompose(this::compact);
  }

  /** Removes the previous key ring from every member's files. */
  private <T> CompletableFuture<T> compact(T result) {
    return calls
        .<T>runLong(
            Set.of(), (member, call) -> member.cluster().compactAll().thenApply(all -> result))
        .exceptionally(
            failure -> {
              throw ClusterError.COMPACTION_INCOMPLETE.fault(
                  "The key ring has changed. %s", Failures.faultOf(failure).detail());
            });
  }
}

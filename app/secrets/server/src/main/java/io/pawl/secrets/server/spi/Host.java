// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.spi;

import static com.google.common.base.Preconditions.checkState;

import io.pawl.core.internal.replica.jobs.Job;
import io.pawl.core.internal.replica.keys.StorageCipher;
import io.pawl.domain.machine.State;
import io.pawl.ports.system.Entropy;
import io.pawl.ports.system.Scheduler;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.metrics.Metrics;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * What a starting member offers to its features. The log is not among it: a use case proposes only
 * through its {@code Context}, which adds the guard. Not thread-safe.
 */
public interface Host {
  /** What this member has applied. */
  State state();

  /** Completes with whether this member has caught up with a quorum. Thread-safe. */
  CompletableFuture<Boolean> readBarrier();

  Scheduler scheduler();

  Entropy entropy();

  Metrics metrics();

  StorageCipher storageCipher();

  /** Completes when the state next changes, on a thread that must not block. Thread-safe. */
  CompletableFuture<?> nextCommit();

  Routes vaultRoutes();

  Routes nativeRoutes();

  /** Runs a job periodically while this member is the leader. */
  void onLeader(Duration interval, Job job);

  /** Closes a resource when the member stops. */
  void onClose(AutoCloseable resource);

  /**
   * Offers a service to the features that follow, and returns it. There can be one of each type.
   */
  <T> T provide(Class<T> type, T service);

  /** A service of the server, or of a feature that precedes the caller in the catalog. */
  <T> Optional<T> find(Class<T> type);

  default <T> T require(Class<T> type) {
    Optional<T> service = find(type);
    checkState(service.isPresent(), "No earlier feature provides %s. Check their order.", type);
    return service.get();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.spi;

import static com.google.common.base.Preconditions.checkState;

import io.pawl.app.replica.keys.StorageCipher;
import io.pawl.app.server.http.Routes;
import io.pawl.app.server.pipeline.Environment;
import io.pawl.app.server.service.background.Job;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What a starting member offers to its features. Not thread-safe. */
public interface Host {
  Environment environment();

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

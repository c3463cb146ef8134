// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.spi;

import io.pawl.app.server.http.Routes;
import io.pawl.app.server.pipeline.Environment;
import io.pawl.app.server.service.background.Job;
import io.pawl.app.server.service.keys.StorageCipher;
import java.time.Duration;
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
   * Offers a service to the features that follow, and returns it. If one of its type has been
   * provided already, returns that one instead.
   */
  <T> T provide(Class<T> type, T service);

  /** A service of the server, or of a feature that precedes the caller in the catalog. */
  <T> T require(Class<T> type);
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static io.pawl.ports.testkit.EngineFixture.bytes;
import static io.pawl.ports.testkit.StoreAssertions.assertSentinel;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.io.IOException;
import java.lang.ref.Reference;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;

/// What a [StoreProcess] does with its store.
enum StoreScenario {
  /// Commits and syncs the [Workload#SMALL] workload until it is killed.
  ENDLESS {
    @Override
    void run(WriterRegistryStore store, LongConsumer synced) {
      for (long position = Workload.positionOf(store); true; position += COMMITS_PER_SYNC) {
        Workload.SMALL.commit(store, position + 1, position + COMMITS_PER_SYNC);
        store.sync();
        synced.accept(position + COMMITS_PER_SYNC);
      }
    }
  },

  /// Commits and syncs 80 MiB of the [Workload#LARGE] workload.
  OVERWRITES {
    @Override
    void run(WriterRegistryStore store, LongConsumer synced) {
      int commitsPerSync = 20;
      for (long last = commitsPerSync; last <= 400; last += commitsPerSync) {
        Workload.LARGE.commit(store, last - commitsPerSync + 1, last);
        store.sync();
        synced.accept(last);
      }
    }
  },

  /// Commits and syncs the [Workload#LARGE] workload, until a write fails.
  FAILING_WRITES {
    @Override
    void run(WriterRegistryStore store, LongConsumer synced) throws IOException {
      // The JVM ignores SIGXFSZ, so a write beyond this offset fails as it would on a full disk.
      SystemCommand.run(PRLIMIT, "--pid=" + ProcessHandle.current().pid(), "--fsize=1000000");
      try {
        for (long number = 1; number <= COMMITS_TO_FILL_DISK; number++) {
          Workload.LARGE.commit(store, number, number);
          assertThat(Workload.positionOf(store))
              .withFailMessage("commit() returned, but get() does not find its changes.")
              .isEqualTo(number);
          store.sync();
          synced.accept(number);
        }
      } catch (RuntimeException e) {
        assertSentinel(StoreError.STORE_UNAVAILABLE, "A failed write", e);
      }
    }
  },

  /// Stores large rows, fills the heap, and then makes small commits that affect all of those rows:
  /// one inserts a neighbor after each, and one deletes them. An engine must not load them all at
  /// once.
  LOW_MEMORY {
    @Override
    void run(WriterRegistryStore store, LongConsumer synced) {
      Map<Bytes, Optional<Bytes>> neighbors = new HashMap<>();
      Map<Bytes, Optional<Bytes>> deletions = new HashMap<>();
      for (int n = 0; n < 96; n++) {
        Bytes key = bytes("row%02d".formatted(n));
        store.commit(Map.of(key, Optional.of(Bytes.wrap(new byte[MIB]))));
        neighbors.put(key.concat(bytes("+")), Optional.of(bytes("small")));
        deletions.put(key, Optional.empty());
      }

      Object ballast = fillHeap();
      try {
        store.commit(neighbors);
        store.commit(deletions);
      } finally {
        Reference.reachabilityFence(ballast);
      }
    }
  };

  static final String PRLIMIT = "/usr/bin/prlimit";
  static final int COMMITS_TO_FILL_DISK = 50;

  private static final int COMMITS_PER_SYNC = 100;
  private static final int MIB = 1 << 20;
  private static final long FREE_BYTES = 48 * MIB;

  /// Runs the scenario, and reports the position after each successful sync.
  abstract void run(WriterRegistryStore store, LongConsumer synced) throws IOException;

  /// Allocates all but [#FREE_BYTES], so that every engine has the same free heap, whatever it
  /// keeps in memory.
  private static Object fillHeap() {
    System.gc();
    Runtime runtime = Runtime.getRuntime();
    long free = runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory();
    return new byte[Math.toIntExact((free - FREE_BYTES) / MIB)][MIB];
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static io.pawl.ports.testkit.EngineFixture.bytes;

import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.lang.ref.Reference;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A child process that stores large rows, fills its heap, and then makes small commits that affect
 * all of those rows. The free heap is the same for every engine, whatever it keeps in memory.
 */
final class LowMemoryProcess {
  private static final int LARGE_ROWS = 96;
  private static final int ROW_BYTES = 1 << 20;
  private static final long FREE_BYTES = 48 << 20;

  private LowMemoryProcess() {}

  /** Takes a contract class name and a directory. Exits with status 0 if the commits succeed. */
  public static void main(String[] args) throws ReflectiveOperationException {
    WriterRegistryStore store = StoreProcess.engineOf(args[0]).open(Path.of(args[1]));
    Map<Bytes, Optional<Bytes>> neighbors = new HashMap<>();
    Map<Bytes, Optional<Bytes>> deletions = new HashMap<>();
    for (int n = 0; n < LARGE_ROWS; n++) {
      Bytes key = bytes("row%02d".formatted(n));
      store.commit(Map.of(key, Optional.of(Bytes.wrap(new byte[ROW_BYTES]))));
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

    // Closing may write all rows, which is not part of the rule.
    Runtime.getRuntime().halt(0);
  }

  private static Object fillHeap() {
    System.gc();
    Runtime runtime = Runtime.getRuntime();
    long free = runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory();
    return new byte[Math.toIntExact((free - FREE_BYTES) / ROW_BYTES)][ROW_BYTES];
  }
}

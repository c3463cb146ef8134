// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.core.Ledger.ENTRIES;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.ports.testkit.Deadline;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An application may run out of stack, but never while it holds one of Pawl's locks.
@Tag("faults")
final class StackOverflowTest {
  /// The JVM walks the whole stack at each overflow, so a small one saves time.
  private static final int STACK_BYTES = 224 << 10;

  @Test
  void endless_recursion_does_not_block_the_applier(@TempDir Path home) {
    AtomicInteger keys = new AtomicInteger();
    try (Nodes nodes = new Nodes(home, 1)) {
      nodes.startAll();
      Database database = nodes.database(0);
      join(Ledger.put(database, "key", "old"));

      for (int i = 0; i < 2; i++) {
        database
            .withTimeout(Deadline.TIMEOUT)
            .run(tx -> {
              atEndOfStack(() -> tx.get(ENTRIES, Integer.toString(keys.incrementAndGet())));
              atEndOfStack(() -> tx.scan(ENTRIES, KeyRange.all()));
            });
        join(Ledger.put(database, "key", "new"));
      }

      assertThat(join(Ledger.get(database, "key"))).contains("new");
    }
  }

  @Test
  void a_scan_that_has_overflowed_omits_no_row_when_it_is_repeated(@TempDir Path home) {
    try (Nodes nodes = new Nodes(home, 1)) {
      nodes.startAll(node -> nodes.builder(node).maxCacheSize(0));
      Database database = nodes.database(0);
      join(Ledger.put(database, "a", "links the code"));
      join(Ledger.put(database, "b", "is scanned at the end of the stack"));

      long rows =
          database.transact(tx -> {
            AtomicReference<String> prefix = new AtomicReference<>("a");
            atEndOfStack(() -> tx.scan(ENTRIES, KeyRange.prefix(prefix.getAndSet("b"))));
            return tx.count(ENTRIES, KeyRange.all());
          });

      assertThat(rows).isEqualTo(2);
    }
  }

  @Test
  void a_caller_that_recurses_endlessly_does_not_block_other_calls(@TempDir Path home) {
    try (Nodes nodes = new Nodes(home, 1)) {
      nodes.startAll();
      Database database = nodes.database(0);

      for (int i = 0; i < 2; i++) {
        atEndOfStack(() -> readOrOverflow(database));
        atEndOfStack(() -> database.readStale(view -> view.get(ENTRIES, "key")));
        assertThat(join(Ledger.get(database, "key"))).isEmpty();
      }
    }
  }

  private static Optional<String> readOrOverflow(Database database) {
    try {
      return Ledger.get(database, "key").join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof StackOverflowError overflow) {
        throw overflow;
      }
      throw e;
    }
  }

  /// Links and loads the read's code first, which takes more stack than running it.
  private static void atEndOfStack(Supplier<?> read) {
    var _ = read.get();
    join(
        CompletableFuture.runAsync(
            () -> recurse(read),
            task -> new Thread(null, task, "small-stack", STACK_BYTES).start()));
  }

  /// Tries a read with ever more stack, so that it overflows at each of its steps in turn.
  @SuppressWarnings("InfiniteRecursion")
  private static void recurse(Supplier<?> read) {
    try {
      recurse(read);
    } catch (StackOverflowError e) {
      var _ = read.get();
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.node.directory.Engines;
import io.pawl.core.internal.replica.snapshot.SnapshotWriter;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.ThreadRole;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// The process of [HeapTest]: a node that runs many transactions at their limits at once.
final class LargestTransactions {
  private static final Table<Integer, byte[]> LARGE = Table.of("l", Codec.INTEGER, Codec.BYTES);
  private static final Table<byte[], byte[]> EMPTY = Table.of("e", Codec.BYTES, Codec.BYTES);
  private static final Table<Integer, byte[]> CACHED = Table.of("c", Codec.INTEGER, Codec.BYTES);
  private static final int PREFIX_BYTES = ApplicationRows.prefixOf(EMPTY.name()).length();

  private static final int WRITTEN_PER_CALL = Transaction.MAX_COMMIT_BYTES / Table.MAX_VALUE_BYTES;
  private static final int READ_PER_CALL = Transaction.MAX_READ_BYTES / Table.MAX_VALUE_BYTES;

  /// More than an engine's cache holds, in whole transactions.
  private static final int LARGE_ROWS = 4 * WRITTEN_PER_CALL * READ_PER_CALL;

  private static final int CALLERS = 32;

  private static final int CACHED_VALUE_BYTES = 60_000;

  /// More than the default cache of a 512 MB heap holds.
  private static final int CACHED_ROWS = 3000;

  private final Node node;
  private final PausingEngine engine;
  private long cachedRows;

  private LargestTransactions(Node node, PausingEngine engine) {
    this.node = node;
    this.engine = engine;
  }

  public static void main(String[] args) {
    PausingEngine engine = new PausingEngine(Engines.named(args[0]));
    Path home = Path.of(args[1]);
    try (Nodes nodes = new Nodes(home, 1)) {
      nodes.startAll(it -> nodes.builder(it).store(engine).limits(NodeBuilder.DEFAULT_LIMITS));
      LargestTransactions steps = new LargestTransactions(nodes.get(0), engine);
      steps.fillCache();
      steps.writeLargestValues();
      steps.readLargestValues();
      steps.removeLargestValuesDuringBackup(home.resolve("backup"));
      steps.writeEmptyRows(Table.MAX_KEY_BYTES);
      steps.removeEmptyRows(Table.MAX_KEY_BYTES);
      steps.writeEmptyRows(Integer.BYTES);
    }
  }

  private void fillCache() {
    byte[] value = new byte[CACHED_VALUE_BYTES];
    int rows = Transaction.MAX_COMMIT_BYTES / (2 * CACHED_VALUE_BYTES);
    int calls = CACHED_ROWS / rows;
    runAtOnce(
        "Storing", calls, call -> tx -> idsOf(call, rows).forEach(id -> tx.put(CACHED, id, value)));
    runAtOnce(
        "Caching",
        calls,
        call -> tx -> idsOf(call, rows).forEach(id -> assertThat(tx.get(CACHED, id)).isPresent()));
    cachedRows = storedRows();
  }

  private void writeLargestValues() {
    byte[] value = new byte[Table.MAX_VALUE_BYTES];
    runAtOnce(
        "Writing",
        LARGE_ROWS / WRITTEN_PER_CALL,
        call -> tx -> idsOf(call, WRITTEN_PER_CALL).forEach(id -> tx.put(LARGE, id, value)));
  }

  private void readLargestValues() {
    runAtOnce(
        "Reading",
        CALLERS,
        call ->
            tx ->
                assertThat(tx.scan(LARGE, KeyRange.between(call, call + READ_PER_CALL)))
                    .hasSize(READ_PER_CALL));
  }

  private void removeLargestValuesDuringBackup(Path backup) {
    engine.duringNextBackup(() ->
        runAtOnce(
            "Removing",
            LARGE_ROWS / READ_PER_CALL,
            call -> tx -> idsOf(call, READ_PER_CALL).forEach(id -> tx.remove(LARGE, id))));
    node.backUp(backup);

    assertThat(storedRows()).isZero();
    assertThat(backup.toFile().length()).isGreaterThan((long) LARGE_ROWS * Table.MAX_VALUE_BYTES);
  }

  private void writeEmptyRows(int keyBytes) {
    int rows = mostRows(keyBytes);
    int calls = CALLERS / 4;
    IntFunction<byte[]> key = id -> ByteBuffer.allocate(keyBytes).putInt(id).array();
    runAtOnce(
        "Filling",
        calls,
        call -> tx -> idsOf(call, rows).forEach(id -> tx.put(EMPTY, key.apply(id), new byte[0])));

    assertThat(storedRows()).isEqualTo((long) calls * rows);
  }

  private void removeEmptyRows(int keyBytes) {
    // A removal counts as both a lookup and a write.
    int rows = mostRows(keyBytes) * 49 / 100;
    while (storedRows() > 0) {
      runAtOnce(
          "Emptying",
          1,
          call ->
              tx ->
                  tx.scan(EMPTY, KeyRange.all(), rows)
                      .rows()
                      .forEach(row -> tx.remove(EMPTY, row.key())));
    }
  }

  private static int mostRows(int keyBytes) {
    return Transaction.MAX_COMMIT_BYTES / (Transaction.OVERHEAD_BYTES + PREFIX_BYTES + keyBytes);
  }

  private static IntStream idsOf(int call, int rowsPerCall) {
    return IntStream.range(call * rowsPerCall, (call + 1) * rowsPerCall);
  }

  /// Waits for all calls, and reports their progress to the test, which detects a hang.
  private void runAtOnce(
      String step, int calls, IntFunction<CheckedConsumer<Transaction, ?>> actions) {
    CompletableFuture.allOf(
            IntStream.range(0, calls)
                .mapToObj(call ->
                    node.database()
                        .withTimeout(Duration.ofHours(1))
                        .async()
                        .run(actions.apply(call)))
                .map(call -> call.whenComplete((done, thrown) -> System.out.println(step)))
                .toArray(CompletableFuture<?>[]::new))
        .join();
  }

  /// Counts the rows, apart from those that fill the cache.
  private long storedRows() {
    return node.database().tables().values().stream().mapToLong(Long::longValue).sum() - cachedRows;
  }

  /// A real engine, which can hold up a backup when it first reads a page.
  private record PausingEngine(WriterRegistryStore.Engine engine, Queue<Runnable> pauses)
      implements WriterRegistryStore.Engine {
    PausingEngine(WriterRegistryStore.Engine engine) {
      this(engine, new ConcurrentLinkedQueue<>());
    }

    void duringNextBackup(Runnable pause) {
      pauses.add(pause);
    }

    @Override
    public String name() {
      return engine.name();
    }

    @Override
    public WriterRegistryStore open(Path directory) {
      return new PausingStore(engine.open(directory), pauses);
    }
  }

  private record PausingStore(WriterRegistryStore store, Queue<Runnable> pauses)
      implements WriterRegistryStore {
    @Override
    public Optional<Bytes> get(Bytes key) {
      if (!pauses.isEmpty() && isBackingUp()) {
        Optional.ofNullable(pauses.poll()).ifPresent(Runnable::run);
      }
      return store.get(key);
    }

    /// A snapshot is written on another kind of thread.
    private static boolean isBackingUp() {
      return Thread.currentThread().getName().startsWith(ThreadRole.OPERATION.prefix())
          && Arrays.stream(Thread.currentThread().getStackTrace())
              .anyMatch(frame -> frame.getClassName().equals(SnapshotWriter.class.getName()));
    }

    @Override
    public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
      store.scan(from, visitor);
    }

    @Override
    public void commit(Map<Bytes, Optional<Bytes>> changes) {
      store.commit(changes);
    }

    @Override
    public void sync() {
      store.sync();
    }

    @Override
    public void close() {
      store.close();
    }
  }
}

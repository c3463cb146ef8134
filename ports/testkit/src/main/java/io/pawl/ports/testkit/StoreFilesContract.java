// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static io.pawl.ports.testkit.StoreAssertions.assertFault;
import static io.pawl.ports.testkit.StoreAssertions.assertGet;
import static io.pawl.ports.testkit.StoreAssertions.assertRows;
import static io.pawl.ports.testkit.StoreAssertions.assertSentinel;
import static io.pawl.ports.testkit.StoreScenario.ENDLESS;
import static io.pawl.ports.testkit.StoreScenario.OVERWRITES;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The part of [StoreContract] that covers files, locking and crashes. A rule that needs a crash
/// runs the engine in a [StoreProcess], and then checks which commits of a [Workload] have
/// survived.
@ExtendWith({RuleReport.class, RuleTimeout.class})
abstract class StoreFilesContract extends EngineFixture {
  private static final int CRASH_ROUNDS = Integer.getInteger("pawl.crash.rounds", 3);

  @TempDir Path directory;

  /// Returns whether the engine can recover a store after a crash. If not, it must report
  /// `STORE_CORRUPTED`.
  protected boolean survivesCrashes() {
    return true;
  }

  WriterRegistryStore open() {
    return engine().open(directory);
  }

  static void put(WriterRegistryStore store, String key, String row) {
    store.commit(Map.of(bytes(key), Optional.of(bytes(row))));
  }

  static CompletableFuture<Void> inBackground(Runnable task) {
    return CompletableFuture.runAsync(task, started -> new Thread(started).start());
  }

  /// Repeats `check` for as long as `task` runs on another thread.
  static void whileRunning(Runnable task, Runnable check) {
    CompletableFuture<Void> running = inBackground(task);
    do {
      check.run();
    } while (!running.isDone());
    running.join();
  }

  @Rule("A clean restart should not need a snapshot.")
  void commits_survive_a_clean_restart() {
    open().close();
    try (WriterRegistryStore store = open()) {
      put(store, "a", "1");
      store.sync();
      put(store, "b", "2");
    }
    try (WriterRegistryStore store = open()) {
      assertRows(
          "a restart", scanAll(store), Map.of(bytes("a"), bytes("1"), bytes("b"), bytes("2")));
      put(store, "a", "3");
    }
    try (WriterRegistryStore store = open()) {
      assertRows(
          "a restart", scanAll(store), Map.of(bytes("a"), bytes("3"), bytes("b"), bytes("2")));
    }
  }

  @Rule("Writes replace rows and pages, so their space must be reclaimed.")
  void overwritten_rows_do_not_fill_the_disk() {
    try (WriterRegistryStore store = open()) {
      put(store, "deleted", "row");
      store.sync();
      store.commit(Map.of(bytes("deleted"), Optional.empty()));
      for (int first = 1; first < 320; first += 10) {
        Workload.LARGE.commit(store, first, first + 9);
        // A reader that outlives its scan would keep the old rows alive.
        store.scan(Bytes.EMPTY, (key, row) -> false);
      }
      assertThat(StoreFiles.sizeOf(directory) >> 20)
          .as("MiB on disk after writing 64 MiB, of which 8 MiB are live")
          .isLessThan(48);
      // This follows the measurement, because the files may grow while a scan is open.
      Workload.LARGE.commitDuringScan(store, 321, 440);
    }
    try (WriterRegistryStore store = open()) {
      assertRows("many overwrites and a restart", scanAll(store), Workload.LARGE.rowsAt(440));
    }
  }

  /// Kills the process as soon as its files shrink, or else after its last commit.
  @Rule("Until their replacement is complete, the old files hold the only copy of synced commits.")
  @Tag("faults")
  void a_kill_during_compaction_loses_no_synced_commit() throws IOException, InterruptedException {
    long synced;
    try (StoreProcess process = StoreProcess.start(OVERWRITES, getClass(), directory)) {
      awaitShrinkingOrExit(process);
      synced = process.isAlive() ? process.kill() : process.awaitSuccess();
    }
    verifyRecovery(directory, Workload.LARGE, "a kill during compaction", synced);
  }

  /// Waits until the files are 1 MiB smaller than at their peak, or the process has exited.
  private void awaitShrinkingOrExit(StoreProcess process) throws InterruptedException {
    long peak = 0;
    long size = 0;
    while (process.isAlive() && peak - size < 1 << 20) {
      peak = Math.max(peak, size);
      MILLISECONDS.sleep(1);
      size = StoreFiles.sizeOf(directory);
    }
  }

  @Rule("A small commit can delete gigabytes of pages, and would exhaust every member's heap.")
  void a_small_commit_needs_little_memory() throws IOException {
    runInProcess(StoreScenario.LOW_MEMORY);
  }

  @Rule("The member would skip an entry, or purge the log of one that is not on disk.")
  @Tag("faults")
  void a_failed_write_is_reported() throws IOException {
    if (!Files.isExecutable(Path.of(StoreScenario.PRLIMIT))) {
      abort("It needs Linux, and %s from util-linux.".formatted(StoreScenario.PRLIMIT));
    }
    long synced = runInProcess(StoreScenario.FAILING_WRITES);

    verifyRecovery(directory, Workload.LARGE, "a failed write", synced);
    if (synced == StoreScenario.COMMITS_TO_FILL_DISK) {
      abort("No write failed, although files were limited to 1 MB.");
    }
  }

  private long runInProcess(StoreScenario scenario) throws IOException {
    try (StoreProcess process = StoreProcess.start(scenario, getClass(), directory)) {
      return process.awaitSuccess();
    }
  }

  @Rule("Two processes would corrupt the files.")
  void only_one_process_can_open_a_store() throws IOException {
    try (StoreProcess process = StoreProcess.start(ENDLESS, getClass(), directory)) {
      process.awaitSync();
      assertFault(
          StoreError.STORE_LOCKED, "Opening a store that another process has open", this::open);
    }
    Path other = Files.createDirectory(directory.resolve("other"));
    try (WriterRegistryStore store = engine().open(other)) {
      assertFault(StoreError.STORE_LOCKED, "Opening a store twice", () -> engine().open(other));
      assertThat(scanAll(store)).isEmpty();
    }
  }

  /// The first process is killed while opening the store, and later ones while writing.
  @Rule("Replay cannot fill a gap, and synced commits may already be purged from the log.")
  void a_killed_process_loses_only_its_last_commits() throws IOException, InterruptedException {
    Random random = new Random();
    long synced = 0;
    for (int kill = 0; kill < CRASH_ROUNDS; kill++) {
      try (StoreProcess process = StoreProcess.start(ENDLESS, getClass(), directory)) {
        if (kill > 0) {
          process.awaitSync();
        }
        MILLISECONDS.sleep(random.nextInt(100));
        synced = Math.max(synced, process.kill());
      }
      if (!verifyRecovery(directory, Workload.SMALL, "a process kill", synced)) {
        return;
      }
    }
  }

  @Rule("The page cache outlives a killed process, so no other rule notices a missing fsync.")
  @Tag("faults")
  void a_power_loss_loses_only_unsynced_commits() throws IOException {
    LoopDisk.assumeEnabled();
    try (LoopDisk disk = LoopDisk.create(directory)) {
      assertSyncIsDurable(disk);
      assertCloseIsDurable(disk);
    }
  }

  /// Stops the writer right after a sync, before a routine flush can make up for a missing one.
  private void assertSyncIsDurable(LoopDisk disk) throws IOException {
    Path crashed = disk.createDirectory("crashed");
    for (int round = 0; round < CRASH_ROUNDS; round++) {
      long synced;
      try (StoreProcess process = StoreProcess.start(ENDLESS, getClass(), crashed)) {
        process.awaitSync();
        synced = process.kill();
      }
      disk.losePower();
      if (!verifyRecovery(crashed, Workload.SMALL, "a power loss", synced)) {
        return;
      }
    }
  }

  private void assertCloseIsDurable(LoopDisk disk) throws IOException {
    Path closed = disk.createDirectory("closed");
    try (WriterRegistryStore store = engine().open(closed)) {
      put(store, "a", "1");
    }
    disk.losePower();
    try (WriterRegistryStore store = engine().open(closed)) {
      assertRows("close() and a power loss", scanAll(store), Map.of(bytes("a"), bytes("1")));
    } catch (Fault fault) {
      fail("A closed store did not survive a power loss. " + fault.detail(), fault);
    }
  }

  /// Checks that a store holds a prefix of a workload's commits, including all that were synced,
  /// and that it keeps the next commit, which may follow the remains of a torn write.
  ///
  /// @return false if the engine reported corruption instead, and is allowed to
  private boolean verifyRecovery(Path crashed, Workload workload, String crash, long synced) {
    long commits;
    try (WriterRegistryStore store = engine().open(crashed)) {
      commits = Workload.positionOf(store);
      assertThat(commits)
          .withFailMessage(
              "sync() returned after %d commits, but only %d survived %s.", synced, commits, crash)
          .isGreaterThanOrEqualTo(synced);
      assertRows(
          "recovering %d commits from %s".formatted(commits, crash),
          scanAll(store),
          workload.rowsAt(commits));
      workload.commit(store, commits + 1, commits + 1);
      store.sync();
    } catch (Fault fault) {
      if (survivesCrashes()) {
        fail("The store did not recover from " + crash + ". " + fault.detail(), fault);
      }
      assertSentinel(StoreError.STORE_CORRUPTED, "Opening the store after " + crash, fault);
      return false;
    }
    try (WriterRegistryStore store = engine().open(crashed)) {
      assertRows(crash + ", a commit and a restart", scanAll(store), workload.rowsAt(commits + 1));
    }
    return true;
  }

  @Rule("The member deletes a store that is reported as corrupt, even if its files are intact.")
  void an_io_error_in_open_is_not_corruption() throws IOException {
    Path file = Files.createFile(directory.resolve("file"));
    assertFault(
        StoreError.STORE_UNAVAILABLE, "Opening a file as a directory", () -> engine().open(file));
  }

  @Rule("A member rebuilds its store once it finds corruption, so it must be told.")
  void corruption_is_reported_or_harmless() throws IOException {
    Path intact = Files.createDirectory(directory.resolve("intact"));
    for (int n = 1; n <= 3; n++) {
      try (WriterRegistryStore store = engine().open(intact)) {
        Workload.LARGE.commit(store, n, n);
        store.sync();
        put(store, "last", "row" + n);
      }
    }
    Map<Bytes, Bytes> expected;
    try (WriterRegistryStore store = engine().open(intact)) {
      expected = scanAll(store);
    }
    Random random = new Random();
    for (int round = 0; round < Integer.getInteger("pawl.damage.places", 80); round++) {
      Path copy = directory.resolve("copy" + round);
      StoreFiles.copy(intact, copy);
      assertReportedOrHarmless(copy, StoreFiles.corrupt(copy, random), expected);
      MoreFiles.deleteRecursively(copy, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  /// The next open must report the corruption too, so that a restart cannot hide it.
  private void assertReportedOrHarmless(Path copy, String damage, Map<Bytes, Bytes> expected) {
    try (WriterRegistryStore store = engine().open(copy)) {
      assertRows(damage + ", which the store did not report", scanAll(store), expected);
    } catch (RuntimeException e) {
      assertSentinel(StoreError.STORE_CORRUPTED, "After " + damage + ", the store", e);
      assertFault(
          StoreError.STORE_CORRUPTED,
          "The store reported corruption after " + damage + ". Opening it again",
          () -> engine().open(copy));
    }
  }

  /// An engine without checksums may return wrong rows instead, which the scrub then fails to
  /// decrypt.
  @Rule("Damage must be found while the other members' copies are intact.")
  void a_scrub_finds_corruption_behind_the_cache() throws IOException {
    Map<Bytes, Bytes> written = storeIncompressibleRows();
    boolean isDamaged = false;
    try (WriterRegistryStore store = open()) {
      assertRows("a scrub of intact files", scrub(store), written);
      // An engine may cache only what is looked up, and not what is scanned.
      written.forEach((key, row) -> assertGet(store, key, Optional.of(row)));

      StoreFiles.corruptInPlace(directory);
      isDamaged = true;

      assertThat(scrub(store))
          .withFailMessage(
              "The files are corrupt, but verifyFiles() succeeded and a scan returned cached rows.")
          .isNotEqualTo(written);
    } catch (Fault fault) {
      if (!isDamaged) {
        throw fault;
      }
      assertSentinel(StoreError.STORE_CORRUPTED, "A scrub of corrupt files", fault);
    }
  }

  /// Stores 256 KiB, which fit into any cache and make up most of the files.
  private Map<Bytes, Bytes> storeIncompressibleRows() {
    Random random = new Random(1);
    try (WriterRegistryStore store = open()) {
      for (int n = 0; n < 256; n++) {
        byte[] row = new byte[1024];
        random.nextBytes(row);
        store.commit(Map.of(bytes("row" + n), Optional.of(Bytes.wrap(row))));
      }
      store.sync();
      return scanAll(store);
    }
  }

  private static Map<Bytes, Bytes> scrub(WriterRegistryStore store) {
    store.verifyFiles(length -> {});
    return scanAll(store);
  }

  @Rule("A scrub pauses often while the member serves, and a false alarm costs a rebuild.")
  void a_scrub_does_not_disturb_commits() {
    try (WriterRegistryStore store = open()) {
      Runnable write =
          () -> {
            long next = Workload.positionOf(store) + 1;
            Workload.LARGE.commit(store, next, next + 24);
            store.sync();
          };
      write.run();
      whileRunning(write, () -> store.verifyFiles(length -> {}));

      AtomicBoolean hasPaused = new AtomicBoolean();
      store.verifyFiles(length -> {
        if (!hasPaused.getAndSet(true)) {
          Deadline.join(inBackground(write));
        }
      });

      RuntimeException stop = new IllegalStateException("The scrub has been stopped.");
      IntConsumer stopping =
          length -> {
            throw stop;
          };
      // An engine that verifies nothing never calls back, and so throws nothing.
      assertThat(catchThrowable(() -> store.verifyFiles(stopping)))
          .as("what verifyFiles() throws if its callback does")
          .isSameAs(hasPaused.get() ? stop : null);
      Workload.LARGE.assertScanIsConsistent(store);
    }
  }
}

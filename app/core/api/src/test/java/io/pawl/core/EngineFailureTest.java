// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.core.FailingEngine.Call.CLOSE;
import static io.pawl.core.FailingEngine.Call.COMMIT;
import static io.pawl.core.FailingEngine.Call.GET;
import static io.pawl.core.FailingEngine.Call.OPEN;
import static io.pawl.core.FailingEngine.Call.SCAN;
import static io.pawl.core.FailingEngine.Call.SYNC;
import static io.pawl.core.FailingEngine.Call.VERIFY_FILES;
import static io.pawl.ports.testkit.Deadline.await;
import static io.pawl.ports.testkit.Deadline.join;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.FailingEngine.Call;
import io.pawl.core.FailingEngine.Outage;
import io.pawl.core.FailingEngine.Site;
import io.pawl.core.internal.node.directory.Engines;
import io.pawl.core.internal.replica.RawLedger;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.core.internal.replica.snapshot.Backup;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Whichever call to its engine fails, a node either serves again by itself, or halts and says why.
/// It loses no acknowledged write, and no call reports a success that it has not had.
///
/// A trial fails a random one of the calls of some kind that an activity makes. The trials share a
/// standalone node, so that its files get a history of failures. `-Dpawl.rounds` repeats them with
/// other choices. `-Dpawl.seed` repeats the choices of a run, but not its timing.
@Execution(ExecutionMode.CONCURRENT)
@SuppressWarnings("NullAway.Init") // Each test calls createNode().
final class EngineFailureTest {
  private static final int ROUNDS = Integer.getInteger("pawl.rounds", 1);
  private static final long SEED = Long.getLong("pawl.seed", new Random().nextLong());
  private static final InMemoryKek KEK = new InMemoryKek(1);

  /// Together, the large rows exceed the cache, so that reading them reaches the engine.
  private static final int LARGE_ROWS = 3;

  /// One fits in the memtables. It makes a flush due, which the background then performs.
  private static final String LARGE = "x".repeat(900 << 10);

  /// What a node does with its engine, and the kinds of calls that this always makes.
  private enum Activity {
    START(OPEN, GET, SCAN),
    REBUILD(OPEN, COMMIT, SYNC),
    READ(GET),
    APPLY(GET, COMMIT),
    BACKGROUND_FLUSH(COMMIT),
    COMPACTION(GET, COMMIT, SYNC),
    BACKUP(GET),
    SCRUB(VERIFY_FILES, GET),
    REKEY(OPEN, GET, COMMIT, SYNC, CLOSE),
    STOP(COMMIT, CLOSE);

    private final ImmutableSet<Call> calls;

    Activity(Call... calls) {
      this.calls = ImmutableSet.copyOf(calls);
    }
  }

  /// @param usualCalls how many calls the site makes during the activity if none fails
  private record Trial(Activity activity, Site site, int usualCalls) {}

  private final Random random = new Random();
  private final Set<String> acknowledged = new HashSet<>();
  private final Set<String> inDoubt = new HashSet<>();
  private final List<String> history = new ArrayList<>(List.of("Seed " + SEED));
  private int writes;
  private @Nullable Node running;

  @TempDir Path home;

  private FailingEngine engine;
  private Path store;

  @AfterEach
  void closeNode() {
    attempt(this::stop);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mvstore", "rocksdb"})
  void each_kind_of_call_fails_during_some_activity(String engineName) throws IOException {
    check(engineName, EngineFailureTest::firstOfEachCall);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mvstore", "rocksdb"})
  @Tag("long")
  void each_kind_of_call_fails_during_every_activity(String engineName) throws IOException {
    check(engineName, all -> all);
  }

  private static List<Trial> firstOfEachCall(List<Trial> trials) {
    Set<Call> seen = EnumSet.noneOf(Call.class);
    return trials.stream().filter(trial -> seen.add(trial.site().call())).toList();
  }

  private void check(String engineName, UnaryOperator<List<Trial>> selection) throws IOException {
    createNode(engineName);
    List<Trial> trials = rehearse();
    Set<Call> failed = EnumSet.noneOf(Call.class);

    for (int round = 0; round < ROUNDS; round++) {
      Collections.shuffle(trials, random);
      for (Trial trial : selection.apply(trials)) {
        run(trial);
        failed.add(trial.site().call());
      }
    }

    assertThat(failed).containsExactly(Call.values());
  }

  private void createNode(String engineName) throws IOException {
    random.setSeed(SEED + engineName.hashCode());
    engine = new FailingEngine(Engines.named(engineName));
    builder().create();
    start();
    Path logs = requireNonNull(Nodes.logIn(home.resolve("data")).getParent());
    store = logs.resolveSibling("store-" + engineName);
    for (int row = 0; row < LARGE_ROWS; row++) {
      putLarge(row);
    }
  }

  /// Performs each activity without a failure, to count its calls.
  private List<Trial> rehearse() {
    List<Trial> trials = new ArrayList<>();
    for (Activity activity : Activity.values()) {
      List<Site> sites =
          activity.calls.stream().map(call -> new Site(call, activity == Activity.SCRUB)).toList();
      prepare(activity);
      List<Integer> before = sites.stream().map(engine::count).toList();
      perform(activity);
      for (int i = 0; i < sites.size(); i++) {
        trials.add(new Trial(activity, sites.get(i), engine.count(sites.get(i)) - before.get(i)));
      }
    }
    return trials;
  }

  private void run(Trial trial) {
    Outage outage = List.of(Outage.values()).get(random.nextInt(Outage.values().length));
    int n = 1 + random.nextInt(Math.max(1, trial.usualCalls()));
    history.add("%s: call %s fails, %s".formatted(trial, n, outage));

    prepare(trial.activity());
    engine.fail(trial.site(), n, outage);
    // The number of calls varies, so the activity may have to be repeated to reach the n-th.
    await(
        () -> "the call has failed: " + history,
        () -> {
          attempt(() -> perform(trial.activity()));
          if (!engine.hasFailed()) {
            attempt(() -> prepare(trial.activity()));
          }
          return engine.hasFailed();
        });
    engine.endOutage();

    await(() -> "the node serves or has halted: " + history, this::serves);
    assertNoWriteWasRetried();
  }

  /// Serving means more than to report readiness: the node must write, flush, sync and read. A node
  /// that has halted is started again, as its operator would, and must then serve.
  private boolean serves() {
    assertNoWriteWasRetried();
    if (running == null) {
      start();
    }
    Optional<Fault> haltCause = node().health().haltCause();
    if (haltCause.isPresent()) {
      history.add("Halted");
      assertNamesTheCause(haltCause.get());
      attempt(this::stop);
      return false;
    }
    return attempt(() -> {
      node().awaitReady(Duration.ZERO);
      perform(Activity.COMPACTION);
      perform(Activity.READ);
    });
  }

  private void assertNoWriteWasRetried() {
    assertThat(engine.hasRetriedFailedWrite()).as("A write was retried: %s", history).isFalse();
  }

  private void assertNamesTheCause(Fault fault) {
    assertThat(fault.sentinel())
        .as("%s: %s", fault, history)
        .isSameAs(StoreError.STORE_UNAVAILABLE);
    assertThat(fault).hasMessageContaining(FailingEngine.CAUSE);
  }

  /// Returns false if the action fails with a fault. Any other exception fails the test.
  @CanIgnoreReturnValue
  private static boolean attempt(Runnable action) {
    try {
      action.run();
      return true;
    } catch (Fault | CompletionException e) {
      Throwable cause = e instanceof Fault ? e : e.getCause();
      assertThat(cause).isInstanceOf(Fault.class);
      assertThat(Failures.faultOf(e).sentinel()).as("%s", e).isNotSameAs(CoreError.INTERNAL_ERROR);
      return false;
    }
  }

  // The activities. Each throws a fault, or checks that it has really succeeded.

  private void prepare(Activity activity) {
    if (running == null) {
      start();
    }
    if (activity == Activity.START || activity == Activity.REBUILD) {
      put();
      stop();
    }
    if (activity == Activity.REBUILD) {
      onFiles(() -> TestDirectories.delete(store));
    }
  }

  private void perform(Activity activity) {
    switch (activity) {
      case START, REBUILD -> start();
      case READ -> read();
      case APPLY -> apply();
      case BACKGROUND_FLUSH -> awaitFlush();
      case COMPACTION -> {
        put();
        database().compact();
      }
      case BACKUP -> onFiles(this::backUp);
      case SCRUB -> awaitScrub();
      case REKEY -> rekey();
      case STOP -> {
        put();
        stop();
      }
    }
  }

  private void start() {
    try {
      running = builder().start();
    } catch (Fault refusal) {
      assertNamesTheCause(refusal);
      throw refusal;
    }
  }

  private void stop() {
    Node stopping = running;
    running = null;
    if (stopping != null) {
      stopping.close();
    }
  }

  /// Writes a new row, and records whether later reads must, may or must not find it.
  private void put() {
    String key = "row" + writes++;
    try {
      join(Ledger.put(database(), key, key));
      acknowledged.add(key);
    } catch (CompletionException e) {
      if (Failures.faultOf(e).sentinel() == CoreError.OUTCOME_UNKNOWN) {
        inDoubt.add(key);
      }
      throw e;
    }
  }

  private void putLarge(int row) {
    join(Ledger.put(database(), "large" + row, LARGE));
    acknowledged.add("large" + row);
  }

  private void read() {
    List<Row<String, String>> rows =
        database().read(view -> view.stream(Ledger.ENTRIES, KeyRange.all()).toList());

    Set<String> keys = rows.stream().map(Row::key).collect(ImmutableSet.toImmutableSet());
    assertThat(Sets.difference(keys, inDoubt)).as("%s", history).isEqualTo(acknowledged);
    assertThat(rows).allMatch(row -> row.value().equals(row.key()) || row.value().equals(LARGE));
  }

  /// Writes more than the memtables hold, so that the applier itself must flush.
  private void apply() {
    database()
        .run(tx -> {
          tx.put(Ledger.ENTRIES, "large0", LARGE);
          tx.put(Ledger.ENTRIES, "large1", LARGE);
        });
  }

  private void awaitFlush() {
    Site commits = new Site(COMMIT, /* isScrub= */ false);
    int before = engine.count(commits);
    putLarge(0);
    await(() -> engine.count(commits) > before || engine.hasFailed());
  }

  /// Waits for the first page of a scrub, which follows the header and the checkpoint.
  private void awaitScrub() {
    Site reads = new Site(GET, /* isScrub= */ true);
    int before = engine.count(reads);
    await(() -> engine.count(reads) > before + 2 || engine.hasFailed());
  }

  private void backUp() throws IOException {
    put();
    Path file = home.resolve("backup");
    Files.deleteIfExists(file);
    node().backUp(file);

    Set<Bytes> keys = new HashSet<>();
    Backup.authenticate(file, KEK).forEachRow((key, row) -> keys.add(key));
    assertThat(acknowledged).allMatch(key -> keys.contains(RawLedger.storedKey(key)));
  }

  private void rekey() {
    put();
    Set<WriterRegistryStore> before = engine.openStores();
    database().keys().rekey();

    assertThat(Sets.intersection(engine.openStores(), before)).as("%s", history).isEmpty();
    // A member that is restarting may have no store at all.
    assertThat(requireNonNullElse(store.toFile().listFiles(File::isDirectory), new File[0]))
        .as("The generations: %s", history)
        .hasSizeLessThan(2);
  }

  private NodeBuilder builder() {
    return Node.builder()
        .data(home.resolve("data"))
        .kek(new KekSource(() -> new InMemoryKek(1)))
        .store(engine)
        .maxCacheSize(0)
        .scrubInterval(Duration.ofSeconds(1))
        .onHalt(cause -> {});
  }

  private Node node() {
    return requireNonNull(running);
  }

  private Database database() {
    return node().database();
  }

  private interface FileAction {
    void run() throws IOException;
  }

  private static void onFiles(FileAction action) {
    try {
      action.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

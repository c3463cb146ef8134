// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.isolation;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Splitter;
import com.google.common.collect.Range;
import io.pawl.core.internal.replica.RawLedger;
import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.testkit.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A transaction whose function takes one step at a time, as a transcript dictates. If Pawl runs
/// the function again, the transcript dictates the steps of that run too.
///
/// ```
/// get KEY         reads a row
/// scan PREFIX     reads the rows whose keys have this prefix
/// put KEY=VALUE   writes a row
/// return          returns from the function
/// throw           throws from the function
/// ```
///
/// The function has a thread of its own, so that it can wait for its next step. That thread and the
/// test's thread take turns, so a transcript has only one possible interleaving.
final class SteppedTransaction implements AutoCloseable {
  private final String name;
  private final VirtualTime time;
  private final Consumer<String> report;
  private final BlockingQueue<List<String>> steps = new LinkedBlockingQueue<>();

  /// Released when the function waits for a step, and when its thread ends.
  private final Semaphore testsTurn = new Semaphore(0);

  private int runs;
  private boolean isWaitingForStep;
  private boolean hasEnded;

  /// @param report receives what the function reads, and when the transaction runs and ends
  SteppedTransaction(String name, VirtualTime time, Consumer<String> report) {
    this.name = name;
    this.time = time;
    this.report = report;
  }

  /// Starts the transaction, and returns once its function waits for the first step.
  void start(Follower member) {
    // After a pause, a transaction starts with a read barrier, and a stale run cannot interfere.
    time.await(time.after(Duration.ofSeconds(1)));
    member
        .calls(this::runOnNewThread)
        .transact(this::function)
        .whenComplete((value, thrown) -> end(thrown));
    time.runUntil(() -> isWaitingForStep || hasEnded);
  }

  /// Takes a step, and returns once the function waits for another or the transaction has ended.
  void take(List<String> step) {
    checkState(isWaitingForStep, "%s has already ended.", name);
    isWaitingForStep = false;
    steps.add(step);
    testsTurn.acquireUninterruptibly();
    time.runUntil(() -> isWaitingForStep || hasEnded);
  }

  private void runOnNewThread(Runnable task) {
    Thread thread =
        new Thread(
            () -> {
              try {
                task.run();
              } finally {
                testsTurn.release();
              }
            },
            name);
    time.schedule(
        Duration.ZERO,
        () -> {
          thread.start();
          testsTurn.acquireUninterruptibly();
        });
  }

  private boolean function(Run run) throws InterruptedException {
    runs++;
    report.accept(name + (runs == 1 ? " runs" : " runs again"));
    for (List<String> step = nextStep(); !step.equals(List.of("return")); step = nextStep()) {
      perform(step, run);
    }
    return true;
  }

  private List<String> nextStep() throws InterruptedException {
    isWaitingForStep = true;
    testsTurn.release();
    return steps.take();
  }

  private void perform(List<String> step, Run run) {
    switch (step.get(0)) {
      case "get" -> report.accept(get(run, step.get(1)));
      case "scan" -> report.accept(scan(run, step.get(1)));
      case "put" -> put(run, step.get(1));
      case "throw" -> throw new IllegalStateException("its function threw");
      default -> throw new IllegalArgumentException("unknown step " + step);
    }
  }

  private static String get(Run run, String key) {
    return run.get(RawLedger.storedKey(key)).map(value -> key + "=" + text(value)).orElse("no row");
  }

  /// Lists the rows whose keys have a prefix.
  static String scan(Run run, String prefix) {
    int tableLength = RawLedger.storedKey("").length();
    Bytes from = RawLedger.storedKey(prefix);
    Bytes to = from.concat(Bytes.ofHex("ff")); // UTF-8 never contains this byte.
    StringJoiner rows = new StringJoiner(" ").setEmptyValue("no rows");
    run.scan(Range.closedOpen(from, to), Direction.ASCENDING, Integer.MAX_VALUE)
        .forEach((key, value) -> rows.add(text(key.suffix(tableLength)) + "=" + text(value)));
    return rows.toString();
  }

  /// Writes a row that is given as `KEY=VALUE`.
  private static void put(Run run, String row) {
    List<String> keyAndValue = Splitter.on('=').splitToList(row);
    checkArgument(keyAndValue.size() == 2, "Expected KEY=VALUE, but found %s.", row);
    run.put(RawLedger.storedKey(keyAndValue.get(0)), Bytes.utf8(keyAndValue.get(1)), () -> {});
  }

  private static String text(Bytes utf8) {
    return utf8.decodeUtf8().orElseThrow();
  }

  private void end(@Nullable Throwable thrown) {
    hasEnded = true;
    report.accept(
        name + (thrown == null ? " succeeds" : " fails: " + Failures.causeOf(thrown).getMessage()));
  }

  /// Ends the function's thread, if the transcript has left it waiting.
  @Override
  public void close() {
    while (isWaitingForStep) {
      take(List.of("throw"));
    }
  }
}

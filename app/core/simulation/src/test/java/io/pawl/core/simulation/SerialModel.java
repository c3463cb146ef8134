// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.Codec;
import io.pawl.core.Ledger;
import io.pawl.core.Table;
import io.pawl.core.Transaction;
import io.pawl.core.simulation.SimulatedCluster.Outcome;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.SealedRows;
import io.pawl.domain.commit.Write;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitrary;

/**
 * Runs concurrent transactions, and checks that they are strictly serializable: running them one at
 * a time on a sorted map, in an order that agrees with real time, gives each the same observations.
 *
 * <p>The check needs no search, because the log suggests the order. Each run that writes also puts
 * a marker row of its own, which shows whether and where it has committed, and conflicts with
 * nothing.
 */
final class SerialModel {
  private static final Table<String, String> MARKERS = Table.of("marker", Codec.UTF_8, Codec.UTF_8);

  /** In the order of their start. */
  private final List<Call> calls = new ArrayList<>();

  private final List<Run> runs = new ArrayList<>();

  /** The committed runs in the order of the log, by the envelopes of their markers. */
  private final Map<Bytes, Run> commits = new LinkedHashMap<>();

  /** One run of a function. It writes its number, so every value names its writer. */
  private record Run(int number, Call call, List<Object> observations) {
    /** Runs the same function on the model, and returns what it observes there. */
    List<Object> replay(SortedMap<Integer, Integer> rows) {
      return call.program.operations().stream().map(it -> it.on(rows, number)).toList();
    }
  }

  private static final class Call {
    final Program program;

    /** The calls that had reported their result when this one started. */
    final List<Call> predecessors;

    Outcome outcome = Outcome.IN_DOUBT;

    /** The run whose value or exception the caller has received. */
    Optional<Run> reported = Optional.empty();

    /** Commit n is at 2n, and a call that only observes its result is at 2n + 1. */
    int position;

    Call(Program program, List<Call> predecessors) {
      this.program = program;
      this.predecessors = predecessors;
    }

    @Override
    public String toString() {
      return program + ", " + outcome;
    }
  }

  private static final class Failure extends Exception {
    private static final long serialVersionUID = 1L;

    final int run;

    Failure(int run) {
      this.run = run;
    }
  }

  /** Each step starts several transactions at once. */
  static Arbitrary<Scenario<List<Program>>> scenarios() {
    return Scenario.of(Program.any().list().ofMinSize(1).ofMaxSize(4));
  }

  /** Checks a scenario, and returns its timeline. */
  @CanIgnoreReturnValue
  static List<String> check(Scenario<List<Program>> scenario, int members) {
    SerialModel model = new SerialModel();
    List<String> timeline = new ArrayList<>();
    Simulation.of(members)
        .expecting(Failure.class)
        .onStart(node -> node.onApplied(proposal -> model.observe(node, proposal)))
        .drive(
            scenario,
            (cluster, programs) ->
                programs.forEach(program -> model.startAndRead(cluster, program)),
            cluster -> {
              assertThat(cluster.await(model.start(cluster, Program.READ_ALL)))
                  .isEqualTo(Outcome.SUCCEEDED);
              model.verify();
              cluster.call(db -> Ledger.put(db, "last", "write"));
              timeline.addAll(cluster.timeline());
            });
    return timeline;
  }

  /** A read that starts right after an acknowledgment is the most likely to be stale. */
  private void startAndRead(SimulatedCluster cluster, Program program) {
    var unused = start(cluster, program).thenCompose(ended -> start(cluster, Program.READ_ALL));
  }

  private CompletableFuture<Outcome> start(SimulatedCluster cluster, Program program) {
    Call call = new Call(program, calls.stream().filter(it -> it.reported.isPresent()).toList());
    calls.add(call);
    return cluster
        .start(
            db ->
                db.transact(tx -> run(call, tx))
                    .whenComplete(
                        (run, thrown) ->
                            call.reported = thrown == null ? Optional.of(run) : thrower(thrown)))
        .thenApply(outcome -> call.outcome = outcome);
  }

  private Run run(Call call, Transaction tx) throws Failure {
    int number = runs.size();
    Run run =
        new Run(
            number, call, call.program.operations().stream().map(it -> it.on(tx, number)).toList());
    runs.add(run);
    if (call.program.writes()) {
      tx.put(MARKERS, Integer.toString(number), "");
    }
    if (call.program.fails()) {
      throw new Failure(number);
    }
    return run;
  }

  private Optional<Run> thrower(Throwable thrown) {
    return thrown.getCause() instanceof Failure failure
        ? Optional.of(runs.get(failure.run))
        : Optional.empty();
  }

  /** A commit has taken effect exactly if the envelope of its marker is stored. */
  private void observe(SimulatedNode node, Proposal proposal) {
    Bytes markers = SealedRows.prefixOf(MARKERS.name());
    if (proposal.command() instanceof Commit commit) {
      for (Write write : commit.writes()) {
        if (write.key().startsWith(markers)
            && node.store().get(write.key()).equals(write.envelope())) {
          int number = Integer.parseInt(Rows.string(write.key().suffix(markers.length())));
          commits.putIfAbsent(write.envelope().orElseThrow(), runs.get(number));
        }
      }
    }
  }

  private void verify() {
    calls.forEach(this::verifyEffects);
    List<SortedMap<Integer, Integer>> states = replayCommits();
    calls.forEach(call -> verifyPosition(call, states));
  }

  private void verifyEffects(Call call) {
    List<Run> committed = commits.values().stream().filter(it -> it.call().equals(call)).toList();
    assertThat(committed).as("Committed more than once").hasSizeLessThanOrEqualTo(1);
    if (call.outcome == Outcome.SUCCEEDED && call.program.writes()) {
      assertThat(committed)
          .as("The run whose value was returned")
          .isEqualTo(call.reported.stream().toList());
    } else if (call.outcome != Outcome.IN_DOUBT) {
      assertThat(committed).as("Committed despite a failure").isEmpty();
    }
    if (call.outcome == Outcome.REFUSED) {
      assertThat(call.reported).as("Refused by Pawl: %s", call).isPresent();
    }
  }

  /** Returns the empty state, and the state after each commit. */
  private List<SortedMap<Integer, Integer>> replayCommits() {
    List<SortedMap<Integer, Integer>> states = new ArrayList<>(List.of(new TreeMap<>()));
    for (Run run : commits.values()) {
      SortedMap<Integer, Integer> rows = new TreeMap<>(Iterables.getLast(states));
      assertThat(run.observations()).as("Not serializable: %s", run).isEqualTo(run.replay(rows));
      run.call().position = 2 * states.size();
      states.add(rows);
    }
    return states;
  }

  /**
   * Places a call that only observed as early as possible, which leaves the most room for later
   * ones.
   */
  private static void verifyPosition(Call call, List<SortedMap<Integer, Integer>> states) {
    int earliest = call.predecessors.stream().mapToInt(it -> it.position).max().orElse(0);
    if (call.position > 0) {
      assertThat(call.position).as("Committed before it started: %s", call).isGreaterThan(earliest);
    } else if (call.reported.isPresent()) {
      Run run = call.reported.get();
      int state =
          IntStream.range(earliest / 2, states.size())
              .filter(n -> run.replay(new TreeMap<>(states.get(n))).equals(run.observations()))
              .findFirst()
              .orElseThrow(() -> new AssertionError("Stale or inconsistent: " + run));
      call.position = 2 * state + 1;
    }
  }
}

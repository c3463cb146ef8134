// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.replica.Ledger;
import io.pawl.app.replica.database.Database;
import io.pawl.app.simulation.SimulatedCluster.Outcome;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Command;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** Writes to a ledger and reads it, and checks every read against the writes so far. */
final class LedgerModel {
  static final Catalog CATALOG = Ledger.NEXT_CATALOG;

  private final List<Call> calls = new ArrayList<>();

  /** Stores a value, or removes the row if there is none. */
  record Write(Bytes key, Optional<Bytes> value) {
    Command command(Database.Encryptor cipher) {
      return value
          .<Command>map(it -> new Ledger.Put(cipher.encrypt(Ledger.ENTRIES, key, it)))
          .orElse(new Ledger.Remove(key));
    }
  }

  /** Concurrent writes, each followed by a read. The next burst may overlap them too. */
  record Burst(List<Write> writes, boolean isAwaited) {}

  private static final class Call {
    final Write write;
    Outcome outcome = Outcome.IN_DOUBT;

    /** Until it is acknowledged, it may follow any other write. */
    long revision = Long.MAX_VALUE;

    Call(Write write) {
      this.write = write;
    }

    boolean mayTakeEffect() {
      return outcome == Outcome.SUCCEEDED || outcome == Outcome.IN_DOUBT;
    }
  }

  static Arbitrary<Scenario<Burst>> scenarios() {
    Arbitrary<Write> writes =
        Combinators.combine(CoreArbitraries.rowKeys(), CoreArbitraries.plaintexts().optional(0.8))
            .as(Write::new);
    return Scenario.of(
        Combinators.combine(writes.list().ofMinSize(1).ofMaxSize(4), Arbitraries.of(true, false))
            .as(Burst::new));
  }

  void perform(SimulatedCluster cluster, Burst burst) {
    List<CompletableFuture<?>> ended = new ArrayList<>();
    for (Write write : burst.writes()) {
      ended.add(
          write(cluster, write).thenCompose(any -> cluster.start(db -> read(db, write.key()))));
    }
    if (burst.isAwaited()) {
      ended.forEach(cluster::await);
    }
  }

  private CompletableFuture<?> write(SimulatedCluster cluster, Write write) {
    Call call = new Call(write);
    calls.add(call);
    return cluster
        .start(db -> db.write(write::command).thenAccept(done -> call.revision = done.revision()))
        .thenAccept(outcome -> call.outcome = outcome);
  }

  /** A read must not return anything older than a write that was acknowledged before it began. */
  private CompletableFuture<?> read(Database database, Bytes key) {
    long acknowledged =
        calls.stream()
            .filter(it -> it.write.key().equals(key) && it.outcome == Outcome.SUCCEEDED)
            .mapToLong(it -> it.revision)
            .max()
            .orElse(0);
    return database
        .read(view -> view.get(Ledger.ENTRIES, key))
        .thenAccept(
            value -> {
              if (acknowledged > 0 || value.isPresent()) {
                assertThat(new Write(key, value))
                    .as("What was read")
                    .isIn(writesSince(acknowledged));
              }
            });
  }

  private List<Write> writesSince(long revision) {
    return calls.stream()
        .filter(it -> it.mayTakeEffect() && it.revision >= revision)
        .map(it -> it.write)
        .toList();
  }

  void verify(SimulatedCluster cluster) {
    List<Call> puts = calls.stream().filter(it -> it.write.value().isPresent()).toList();
    long effects = cluster.call(db -> db.read(view -> view.state().counter(Ledger.WRITES)));

    assertThat(calls).noneMatch(it -> it.outcome == Outcome.REFUSED);
    assertThat(effects)
        .as("The writes that took effect")
        .isBetween(
            puts.stream().filter(it -> it.outcome == Outcome.SUCCEEDED).count(),
            puts.stream().filter(Call::mayTakeEffect).count());
    calls.stream()
        .map(it -> it.write.key())
        .distinct()
        .forEach(key -> cluster.call(db -> read(db, key)));
    cluster.call(db -> Ledger.put(db, "last", "write"));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static io.pawl.core.simulation.Incident.Kind.CLONE;
import static io.pawl.core.simulation.Incident.Kind.CRASH;
import static io.pawl.core.simulation.Incident.Kind.ENGINE_SWITCH;
import static io.pawl.core.simulation.Incident.Kind.RAFT_KEY_ROTATION;
import static io.pawl.core.simulation.Incident.Kind.REKEY;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.Codec;
import io.pawl.core.KeyRange;
import io.pawl.core.Row;
import io.pawl.core.Table;
import io.pawl.core.Transaction;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/// Storage engines are interchangeable. The property checks that no acknowledged write is lost, and
/// the simulation checks that all members end with the same rows, and that no nonce repeats. Every
/// restart, clone and new key makes a member register another epoch.
final class EngineSwapTest {
  private static final Table<String, String> STORY = Table.of("story", Codec.UTF_8, Codec.UTF_8);

  /// A large value has a page of its own, so it reaches the engine as one large row.
  private static final String PADDING = " ".repeat(10_000);

  @Property(tries = 20)
  void engines_are_interchangeable(@ForAll("words") Scenario<String> words) {
    Simulation.of(3)
        .onEngines("rocksdb", "mvstore")
        .run(
            words,
            (db, word) -> db.transact(tx -> append(tx, word)),
            (cluster, attempts) -> {
              String story = cluster.database().transact(tx -> append(tx, "The end."));
              assertThat(attempts)
                  .flatMap(attempt -> attempt.value().stream().toList())
                  .allMatch(story::startsWith, "is part of the final story");
            });
  }

  @Provide
  Arbitrary<Scenario<String>> words() {
    return Scenario.of(
        Arbitraries.strings().alpha().ofLength(4),
        Incident.of(ENGINE_SWITCH, CRASH, CLONE, RAFT_KEY_ROTATION, REKEY));
  }

  /// Moves the story to a row named after its last word, so that it scans, removes and puts. Only
  /// the words from A to F pad the row, because large values make a run slower.
  private static String append(Transaction tx, String word) {
    StringBuilder story = new StringBuilder();
    for (Row<String, String> row : tx.scan(STORY, KeyRange.all())) {
      story.append(row.value().stripTrailing()).append(' ');
      tx.remove(STORY, row.key());
    }
    story.append(word);
    tx.put(STORY, word, story + (word.compareTo("G") < 0 ? PADDING : ""));
    return story.toString();
  }
}

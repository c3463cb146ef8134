// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.simulation.Scenario;
import io.pawl.core.simulation.Simulation;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

final class NotebookTest {
  @Property(tries = 100)
  void at_most_one_edit_of_a_draft_succeeds_and_is_kept(@ForAll("edits") Scenario<String> edits) {
    Simulation.of(3)
        .setUp(db -> new Notebook(db).write("title", "draft"))
        .run(
            edits,
            (db, text) -> new Notebook(db).compareAndSet("title", "draft", text),
            (cluster, attempts) -> {
              String note = new Notebook(cluster.database()).read("title").orElseThrow();
              assertThat(attempts)
                  .filteredOn(attempt -> attempt.value().orElse(false))
                  .as("Successful edits")
                  .hasSizeLessThan(2)
                  .allMatch(attempt -> attempt.action().equals(note));
            });
  }

  @Provide
  Arbitrary<Scenario<String>> edits() {
    return Scenario.of(Arbitraries.strings().alpha().ofLength(3));
  }
}

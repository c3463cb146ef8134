// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.pawl.app.simulation.Scenario;
import io.pawl.app.simulation.Simulation;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

final class NotebookTest {
  @Property(tries = 100)
  void a_note_is_the_last_acknowledged_one_or_in_doubt(@ForAll("edits") Scenario<String> edits) {
    // The first is the last acknowledged text. The others are in doubt.
    var possible = Lists.newArrayList("no note");
    Simulation.of(Notebook.CATALOG, 3)
        .run(
            edits,
            (cluster, text) -> {
              switch (cluster.attempt(db -> new Notebook(db).write("title", text))) {
                case SUCCEEDED -> possible.set(0, text);
                case IN_DOUBT -> possible.add(text);
                case UNAVAILABLE -> {}
                case REFUSED -> throw new AssertionError("The write was refused.");
              }
            },
            cluster ->
                assertThat(cluster.call(db -> new Notebook(db).read("title")).orElse("no note"))
                    .isIn(possible));
  }

  @Provide
  Arbitrary<Scenario<String>> edits() {
    return Scenario.of(Arbitraries.strings().alpha().ofLength(3));
  }
}

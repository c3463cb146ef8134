// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.fail;

import io.pawl.core.Ledger;
import io.pawl.core.Transaction;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/// A failure's picture is well-formed, complete and legible.
final class PictureTest {
  private static final String HOSTILE = "</text><script>&\0\n\ud800\uffff";

  @Test
  void it_is_named_after_its_test_and_escapes_the_applications_strings() throws Exception {
    Path file = pictureOf(Scenarios.of(HOSTILE), 1);

    assertThat(file.toString())
        .endsWith(
            "PictureTest.it_is_named_after_its_test_and_escapes_the_applications_strings.svg");
    assertThat(elements(file, "script")).isEmpty();
    assertThat(elements(file, "text"))
        .map(Element::getTextContent)
        .anyMatch(it -> it.startsWith("#1 </text><script>&"));
  }

  @Test
  void five_nodes_and_thirty_actions_fit_without_overlapping_labels() throws Exception {
    List<Incident.Kind> kinds =
        List.of(Incident.Kind.CRASH, Incident.Kind.PARTITION, Incident.Kind.RAFT_KEY_ROTATION);
    List<Scenario.Step<String>> steps = new ArrayList<>();
    for (int n = 0; n < 30; n++) {
      Incident incident = new Incident(kinds.get(n / 10), 1 + n / 10, Duration.ofMillis(300));
      steps.add(new Scenario.Step<>(n % 10 == 1 ? List.of(incident) : List.of(), "append " + n));
    }

    Path file = pictureOf(new Scenario<>(0, steps), 5);

    List<Element> labels = elements(file, "text");
    assertThat(labels)
        .map(Element::getTextContent)
        .contains(
            "n1",
            "n5",
            "#1 append 0",
            "#30 append 29",
            "CRASH",
            "PARTITION",
            "rotates the raft key")
        .anyMatch(it -> it.startsWith("runs its function again"));
    int width = Integer.parseInt(elements(file, "svg").get(0).getAttribute("width"));
    assertThat(width).isLessThan(1920);
    for (Element label : labels) {
      assertThat(Box.of(label).right()).isLessThan(width);
      assertThat(labels)
          .filteredOn(other -> Box.of(label).overlaps(Box.of(other)))
          .containsExactly(label);
    }
  }

  @Test
  void a_long_assertion_keeps_its_beginning_and_its_end_above_the_lanes() throws Exception {
    String problem = "[Subject]\n" + "an element,\n".repeat(1000) + "but was 2";

    Path file = pictureOf(Simulation.of(1), Scenarios.of("a"), _ -> fail(problem));

    List<Element> labels = elements(file, "text");
    assertThat(labels.getFirst().getTextContent()).startsWith("[Subject] an element,");
    assertThat(labels.get(2).getTextContent()).endsWith("an element, but was 2");
    assertThat(labels)
        .filteredOn(it -> it.getTextContent().equals("n1"))
        .singleElement()
        .matches(it -> Box.of(it).baseline() < 150);
  }

  @Test
  void it_names_rows_and_folds_the_calls_that_no_action_caused() throws Exception {
    Path file =
        pictureOf(
            Simulation.of(3),
            Scenarios.of("a", "b"),
            cluster -> {
              IntStream.range(0, 20).forEach(n -> cluster.database().read(_ -> n));
              fail("A bug.");
            });

    assertThat(elements(file, "text"))
        .map(Element::getTextContent)
        .contains("the check: 20 calls", "the last one returns 19")
        .doesNotContain("the check: a read")
        .anyMatch(it -> it.matches("commits \\w+\\[key] = xx"))
        .anyMatch(it -> it.matches(".* after a conflict on \\w+\\[key] with #. .*"));
  }

  /// The extent of a label, in a monospaced font of twelve pixels.
  private record Box(double left, double right, double baseline) {
    static Box of(Element text) {
      double left = Double.parseDouble(text.getAttribute("x"));
      int length = text.getFirstChild().getTextContent().length();
      return new Box(left, left + 7.25 * length, Double.parseDouble(text.getAttribute("y")));
    }

    boolean overlaps(Box other) {
      return left < other.right && other.left < right && Math.abs(baseline - other.baseline) < 12;
    }
  }

  private static Path pictureOf(Scenario<String> scenario, int nodes) {
    return pictureOf(Simulation.of(nodes), scenario, _ -> fail(HOSTILE));
  }

  private static Path pictureOf(
      Simulation simulation, Scenario<String> scenario, Consumer<SimulatedCluster> failingCheck) {
    Throwable failure =
        catchThrowable(() ->
            simulation.runAsync(
                scenario,
                (db, action) -> db.async().transact(PictureTest::append),
                (cluster, attempts) -> failingCheck.accept(cluster)));
    String message = failure.toString();
    return Path.of(URI.create(message.substring(message.lastIndexOf("file:"))));
  }

  private static int append(Transaction tx) {
    String longer = tx.get(Ledger.ENTRIES, "key").orElse("") + "x";
    tx.put(Ledger.ENTRIES, "key", longer);
    return longer.length();
  }

  private static List<Element> elements(Path file, String tag) throws Exception {
    Document svg = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
    NodeList nodes = svg.getElementsByTagName(tag);
    return IntStream.range(0, nodes.getLength()).mapToObj(n -> (Element) nodes.item(n)).toList();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.HostAndPort;
import io.pawl.app.cli.Output;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestCluster.Kind;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What real processes log by default. */
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class OperatorLogTest {
  private static final List<String> FAR_FROM_UTC = List.of("-Duser.timezone=Asia/Tokyo");

  @TempDir Path directory;

  @Test
  void aSurvivorLogsAFailoverAReplacementAndTheLossOfTheQuorum() throws IOException {
    try (TestCluster cluster =
        new TestCluster(directory, Kind.PROCESSES, FAR_FROM_UTC, "mvstore", "mvstore", "mvstore")) {
      int leader = cluster.leader();
      int other = (leader + 1) % 3;
      TestNode survivor = cluster.node((leader + 2) % 3);
      String name = cluster.node(leader).name;
      String id = cluster.member(leader).status().id();
      await(survivor, "", name + " is the leader in term", "This node is ready.");

      String before = survivor.output();
      cluster.kill(leader);
      awaitUnreachable(survivor, id);
      await(survivor, before, "is the leader in term");

      cluster.removeMember(leader);
      int replacement = cluster.add("mvstore", name);
      cluster.start(replacement);
      cluster.node(replacement).awaitReady();
      String newId = cluster.member(replacement).status().id();
      await(survivor, before, id + " was removed.", newId + " was added.");

      before = survivor.output();
      cluster.kill(replacement);
      cluster.kill(other);
      await(
          survivor,
          before,
          "No quorum is reachable: only 1 of 3 members.",
          "There is no leader",
          "This node is not ready. No leader is known");

      before = survivor.output();
      cluster.start(other);
      await(survivor, before, "A quorum is reachable again: 2 of 3", "This node is ready.");

      assertThat(survivor.output().lines().filter(line -> !line.contains(" is listening on ")))
          .allSatisfy(line -> assertIsRecent(line.substring(0, line.indexOf(' '))))
          .noneMatch(Pattern.compile("(?i)ratis|exception").asPredicate());
    }
  }

  @Test
  void withJsonAFailingJoinAndARotationAreLoggedAsJsonLines() {
    try (TestNode node = new TestNode(directory)) {
      HostAndPort nobody = HostAndPort.fromParts("127.0.0.1", TestHttpClient.freePort());
      node.jvmOptions = FAR_FROM_UTC;
      node.arguments = List.of("--json");
      node.join = List.of(nobody);
      node.launch();
      await(node, "", "This node is not ready. NOT_INITIALIZED", nobody + ": cannot connect.");

      node.stop();
      node.join = List.of();
      node.start();
      await(node, "", "The key ring has 2 keys", "This node is ready.");
      Output rotation = Output.of("rotate", "--purpose", "storage", "--addr", node.http().url());
      assertThat(rotation.code()).as(rotation.err()).isZero();
      await(node, "", "Rotated the storage key to key ");
      node.stop();

      assertThat(node.output()).contains("Shutting down.");
      assertThat(node.output().lines().map(line -> (Map<?, ?>) Json.read(line)))
          .filteredOn(line -> !"pawl.serve/1".equals(line.get("schema")))
          .allSatisfy(line -> assertIsRecent(String.valueOf(line.get("time"))));
    }
  }

  private static void assertIsRecent(String timestamp) {
    Instant now = Instant.now();
    assertThat(Instant.parse(timestamp)).isBetween(now.minus(Duration.ofHours(1)), now);
  }

  /** A slow member may have been reported before it was killed, and is not reported twice. */
  private static void awaitUnreachable(TestNode node, String id) {
    Deadline.await(
        () -> "%s logs that %s is unreachable".formatted(node.name, id),
        () -> {
          String log = node.output();
          return log.lastIndexOf(id + " is unreachable") > log.lastIndexOf(id + " is reachable");
        });
  }

  /** Waits until a node has logged all the phrases, in any order, after some earlier output. */
  private static void await(TestNode node, String earlier, String... phrases) {
    for (String phrase : phrases) {
      Deadline.await(
          () -> "%s logs '%s'".formatted(node.name, phrase),
          () -> node.output().indexOf(phrase, earlier.length()) >= 0);
    }
  }
}

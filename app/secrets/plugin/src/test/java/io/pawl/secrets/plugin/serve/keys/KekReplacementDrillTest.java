// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.keys;

import static io.pawl.secrets.plugin.harness.TestCluster.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.cli.Output;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestCluster.Kind;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rehearses the procedures in docs/secrets/rotate-keys.md and docs/secrets/members.md, under load.
 */
@Tag("long")
final class KekReplacementDrillTest {
  private static final String PREFIX = "payroll-Zq7/";

  @TempDir Path directory;

  /** Writes one value after another until it is closed, and fails if a write does. */
  private static final class Load implements AutoCloseable {
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final CompletableFuture<Void> writer;
    private volatile boolean closed;

    Load(TestCluster cluster) {
      PawlClient pawl = cluster.client(0);
      Runnable writes =
          () -> {
            try (pawl) {
              for (int n = 0; !closed; n = acknowledged.incrementAndGet()) {
                pawl.put("secret/" + PREFIX + n, SECRET + n);
              }
            }
          };
      writer = CompletableFuture.runAsync(writes, task -> new Thread(task, "load").start());
    }

    /** Waits for a few more writes, and returns how many have been acknowledged in all. */
    int awaitProgress() {
      int target = acknowledged.get() + 10;
      Deadline.await(
          () -> target + " writes", () -> writer.isDone() || acknowledged.get() >= target);
      assertThat(writer).isNotDone();
      return acknowledged.get();
    }

    @Override
    public void close() {
      closed = true;
      writer.join();
    }
  }

  @Test
  void a_cluster_outlives_its_kek_and_its_backup_is_restored_with_the_old_one() throws IOException {
    Path backup = directory.resolve("backup");
    Path newKek = TestNode.newKek(directory.resolve("kek.new"));
    Path oldKek;
    int backedUp;
    try (TestCluster cluster =
        new TestCluster(directory, Kind.IN_PROCESS, "rocksdb", "mvstore", "rocksdb")) {
      oldKek = cluster.node(0).kek;
      Load load = new Load(cluster);
      try (load) {
        backedUp = load.awaitProgress();
        pawl(cluster.node(1), "backup", "create", backup.toString());
        pawl(cluster.node(2), "snapshot");
        for (int i = 0; i < cluster.size(); i++) {
          cluster.stop(i);
          cluster.node(i).kek = newKek;
          cluster.node(i).oldKek = oldKek;
          cluster.start(i);
          cluster.awaitReady();
        }
        load.awaitProgress();
        assertThat(pawl(cluster.node(0), "kek", "replace")).contains("rewrapped: 2 keys");
        assertThat(pawl(cluster.node(1), "kek", "status")).contains("no longer needed");
        load.awaitProgress();
        assertThat(pawl(cluster.node(2), "rekey")).startsWith("rekeyed: ");
        load.awaitProgress();
      }
      restartWithTheNewKekAlone(cluster);
      for (int i = 0; i < cluster.size(); i++) {
        assertValues(cluster.node(i), load.acknowledged.get());
      }
      cluster.stop(2);
      assertThat(cluster.member(0).send("POST", "/v1/compaction", "").body())
          .contains("COMPACTION_INCOMPLETE", "n3 is unreachable.");
    }
    assertThat(TestDirectories.filesContaining(PREFIX, directory))
        .allMatch(file -> file.toString().contains("/store-"), "only stores contain names");
    restoreOnThreeNewNodes(backup, backedUp, oldKek, newKek);
  }

  /** One member also loses its store, and a fourth joins, so both need the snapshots and logs. */
  private static void restartWithTheNewKekAlone(TestCluster cluster) throws IOException {
    cluster.stopAll();
    TestDirectories.delete(cluster.node(1).memberDirectory().resolve("store-mvstore"));
    for (int i = 0; i < cluster.size(); i++) {
      TestNode node = cluster.node(i);
      run("check-nonces", node.data.toString(), "--kek", node.kek.toString());
      node.oldKek = null;
      cluster.start(i);
    }
    cluster.awaitReady();
    int added = cluster.add("mvstore");
    cluster.node(added).kek = cluster.node(0).kek;
    cluster.start(added);
    cluster.awaitReady();
  }

  private void restoreOnThreeNewNodes(Path backup, int values, Path oldKek, Path newKek)
      throws IOException {
    assertThat(Output.of("backup", "check", backup.toString(), "--kek", newKek.toString()).err())
        .startsWith("KEK_MISMATCH: ");
    List<TestNode> nodes = new ArrayList<>();
    try {
      for (String name : List.of("m1", "m2", "m3")) {
        TestNode node = new TestNode(Files.createDirectories(directory.resolve(name)));
        nodes.add(node);
        node.name = name;
        node.kek = oldKek;
        node.join = List.of(nodes.get(0).httpAddress());
        node.launch();
      }
      pawl(nodes.get(0), "init", "--from", backup.toString());
      for (TestNode node : nodes) {
        node.awaitReady();
        assertValues(node, values);
        assertThat(node.http().put("after", SECRET).statusCode()).isEqualTo(204);
      }
      assertThat(nodes.get(0).http().members()).hasSize(3);
    } finally {
      nodes.forEach(TestNode::close);
    }
  }

  private static void assertValues(TestNode node, int count) {
    for (int n = 0; n < count; n++) {
      assertThat(node.http().get("/v1/values/" + PREFIX + n).body()).isEqualTo(SECRET + n);
    }
  }

  private static String pawl(TestNode node, String... command) {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("--addr", node.http().url(), Output.UNTIL_DEADLINE));
    return run(arguments.toArray(String[]::new));
  }

  /** Runs a command that must succeed, and returns its output. */
  private static String run(String... command) {
    Output output = Output.of(command);
    assertThat(output.code()).as("%s", output).isZero();
    return output.out();
  }
}

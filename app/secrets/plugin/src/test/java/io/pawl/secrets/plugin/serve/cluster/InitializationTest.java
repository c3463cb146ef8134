// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import com.google.common.net.HostAndPort;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code pawl init} does on an empty node that has a peer. */
final class InitializationTest {
  @TempDir Path directory;
  private TestNode node;
  private TestNode peer;

  @BeforeEach
  void configure() throws IOException {
    peer = new TestNode(Files.createDirectory(directory.resolve("peer")));
    node = new TestNode(directory);
    node.name = "n2";
    node.kek = peer.kek;
    node.join = List.of(node.httpAddress(), peer.httpAddress());
  }

  @AfterEach
  void close() {
    node.close();
    peer.close();
  }

  @Test
  void a_node_does_not_start_a_second_cluster_while_the_first_is_down() {
    peer.start().stop();
    node.launch();

    assertThat(node.http().send("POST", "/v1/cluster?from=new", "").body())
        .contains(
            "NODE_NOT_READY", peer.httpAddress() + " is unreachable (cannot connect)", "--join");

    peer.launch();
    node.awaitReady();
    assertThat(node.clusterId()).isEqualTo(peer.clusterId());
  }

  @Test
  void a_directory_that_only_seems_empty_is_not_initialized() throws IOException {
    peer.start().stop();
    TestDirectories.delete(peer.data.resolve("pawl.internal"));
    Path marker =
        peer.data.resolve("pawl.internal/created").resolve(peer.memberDirectory().getFileName());
    peer.launch();

    assertThat(peer.http().send("POST", "/v1/cluster?from=new", "").body())
        .contains("create the empty file");
    Files.createFile(marker);
    assertThat(peer.http().send("POST", "/v1/cluster?from=new", "").body())
        .contains("Restart the node to open it");
  }

  @Test
  void a_restore_waits_until_the_peer_confirms_that_it_has_no_cluster() throws Exception {
    Path backup = backUpAndStopPeer();
    Path auditLog = directory.resolve("audit.log");
    node.auditLog = auditLog;
    node.launch();

    try (PawlClient pawl = node.http().pawlClient()) {
      FutureTask<?> restore =
          new FutureTask<>(() -> pawl.cluster().init(backup, /* keepTokens= */ false));
      new Thread(restore).start();
      Deadline.await(
          () -> "the restore has been refused",
          () -> restore.isDone() || contentOf(auditLog.toFile()).contains("NODE_NOT_READY"));
      assertThat(restore.isDone()).isFalse();

      peer.data = directory.resolve("empty");
      peer.launch();

      restore.get();
      assertThat(pawl.get("secret/a")).isPresent();
    }
  }

  @Test
  void initializing_two_nodes_at_once_creates_one_cluster() {
    peer.join = node.join;
    peer.launch();
    node.launch();

    List<CompletableFuture<String>> outcomes =
        List.of(initializeInBackground(node), initializeInBackground(peer));

    assertThat(outcomes.stream().map(Deadline::join))
        .containsExactlyInAnyOrder("created", "ALREADY_INITIALIZED");
  }

  @Test
  void a_node_that_is_listed_under_another_name_does_not_object_to_itself() {
    node.join = List.of(HostAndPort.fromParts("localhost", node.port()));
    node.launch();

    assertThat(Deadline.join(initializeInBackground(node))).isEqualTo("created");
  }

  private static CompletableFuture<String> initializeInBackground(TestNode target) {
    return CompletableFuture.supplyAsync(
        () -> {
          try (PawlClient pawl = target.http().pawlClient()) {
            var unused = pawl.cluster().init();
            return "created";
          } catch (Fault refusal) {
            return refusal.sentinel().name();
          }
        },
        task -> new Thread(task).start());
  }

  private Path backUpAndStopPeer() throws IOException {
    Path backup = directory.resolve("backup");
    peer.start();
    try (PawlClient pawl = peer.http().pawlClient()) {
      assertThat(peer.http().put("a", "content").statusCode()).isEqualTo(204);
      var unused = pawl.cluster().backup(backup);
    }
    peer.stop();
    return backup;
  }
}

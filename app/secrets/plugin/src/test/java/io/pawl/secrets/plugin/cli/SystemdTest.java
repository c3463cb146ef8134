// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import com.google.common.net.HostAndPort;
import io.pawl.core.harness.Background;
import io.pawl.core.internal.node.Obstacle;
import io.pawl.core.internal.node.RunningNode;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.NotifySocket;
import io.pawl.secrets.plugin.harness.PawlKeyService;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

/** When a node tells systemd that it has started. */
@EnabledOnOs(value = LINUX, disabledReason = "Needs epoll")
final class SystemdTest {
  private static final Duration NO_TIMEOUT = Duration.ofDays(1);

  @TempDir Path directory;

  @Test
  void a_node_without_a_cluster_does_not_wait() throws InterruptedException {
    try (NotifySocket socket = new NotifySocket(directory);
        TestNode node = new TestNode(directory)) {
      node.launch();

      Deadline.join(notifyWhenStarted(node, socket, NO_TIMEOUT));

      assertThat(socket.take()).isEqualTo("READY=1");
    }
  }

  @Test
  void a_member_waits_for_its_quorum_until_the_timeout() throws IOException, InterruptedException {
    try (NotifySocket socket = new NotifySocket(directory);
        TestNode node = new TestNode(directory);
        TestNode peer = peerOf(node, "n2")) {
      node.start();
      peer.launch();
      peer.http().awaitReady();
      peer.awaitAccepted();
      peer.stop();
      node.stop();
      node.launch();

      CompletableFuture<Void> withoutTimeout = notifyWhenStarted(node, socket, NO_TIMEOUT);
      Deadline.join(notifyWhenStarted(node, socket, Duration.ofMillis(200)));
      assertThat(socket.take()).isEqualTo("READY=1");
      assertThat(withoutTimeout).isNotDone();
      assertThat(socket.isEmpty()).isTrue();

      peer.launch();
      assertThat(socket.take()).isEqualTo("READY=1");
    }
  }

  @Test
  void a_member_has_not_started_while_it_lacks_its_kek() throws IOException, InterruptedException {
    try (NotifySocket socket = new NotifySocket(directory);
        PawlKeyService service = new PawlKeyService(directory.resolve("service"));
        TestNode node = new TestNode(directory)) {
      service.admit(node.name);
      node.kekSource = service.key("pawl", node.name);
      node.start();
      node.stop();
      service.lockOut(node.name);
      node.launch();

      CompletableFuture<Void> start = notifyWhenStarted(node, socket, NO_TIMEOUT);
      assertKeepsWaiting(node, "Waiting for the KEK.");
      assertThat(start).isNotDone();

      service.admit(node.name);
      assertThat(socket.take()).isEqualTo("READY=1");
    }
  }

  @Test
  void a_node_has_not_started_while_it_is_joining() throws IOException {
    try (TestNode leader = new TestNode(directory);
        TestNode joiner = peerOf(leader, "n2")) {
      leader.start();
      // The leader cannot reach the address that this node advertises.
      joiner.bindHost = "127.0.0.1";
      joiner.listen = HostAndPort.fromParts("127.0.0.2", joiner.listen.getPort());
      joiner.launch();

      assertKeepsWaiting(joiner, "Not a member yet.");
    }
  }

  @Test
  void a_node_with_a_database_id_has_not_started_until_it_has_joined()
      throws IOException, InterruptedException {
    try (NotifySocket socket = new NotifySocket(directory);
        TestNode member = new TestNode(directory);
        TestNode empty = peerOf(member, "n2")) {
      empty.database = member.start().clusterId().database();
      member.stop();
      empty.launch();

      CompletableFuture<Void> start = notifyWhenStarted(empty, socket, NO_TIMEOUT);
      assertKeepsWaiting(empty, "Waiting to join database " + empty.database);
      assertThat(start).isNotDone();

      member.launch();
      assertThat(socket.take()).isEqualTo("READY=1");
      assertThat(empty.clusterId()).isEqualTo(member.clusterId());
    }
  }

  @Tag("faults")
  @Test
  void a_node_without_data_has_not_started_while_its_peer_has_no_leader()
      throws IOException, InterruptedException {
    try (NotifySocket socket = new NotifySocket(directory);
        TestNode member = new TestNode(directory);
        TestNode down = peerOf(member, "n2");
        TestNode empty = peerOf(member, "n3")) {
      member.start();
      down.launch();
      down.awaitSettled();
      down.stop();
      member.stop();
      member.launch();
      empty.launch();

      CompletableFuture<Void> start = notifyWhenStarted(empty, socket, NO_TIMEOUT);
      assertKeepsWaiting(empty, member.httpAddress() + ": no leader");
      assertThat(start).isNotDone();

      down.launch();
      assertThat(socket.take()).isEqualTo("READY=1");
      assertThat(empty.clusterId()).isEqualTo(member.clusterId());
    }
  }

  @Tag("faults")
  @Test
  void a_node_that_waits_for_the_removal_of_its_member_says_so()
      throws IOException, InterruptedException {
    try (NotifySocket socket = new NotifySocket(directory);
        TestCluster cluster =
            new TestCluster(
                directory, TestCluster.Kind.IN_PROCESS, "mvstore", "mvstore", "mvstore")) {
      TestNode empty = cluster.node(2);
      empty.stop();
      empty.data = directory.resolve("empty");
      empty.launch();

      CompletableFuture<Void> start = notifyWhenStarted(empty, socket, Duration.ZERO);
      Deadline.await(() -> start.isDone() || socket.status().contains("MEMBER_DATA_MISSING"));
      assertThat(socket.status()).contains("pawl members remove");
      assertThat(start).isNotDone();

      cluster.removeMember(2);
      assertThat(socket.take()).isEqualTo("READY=1");
      assertThat(socket.status()).isEmpty();
    }
  }

  private TestNode peerOf(TestNode member, String name) throws IOException {
    TestNode peer = new TestNode(Files.createDirectory(directory.resolve(name)));
    peer.name = name;
    peer.kek = member.kek;
    peer.join = List.of(member.httpAddress());
    return peer;
  }

  /** Any obstacle would count as a start, at the latest after the grace period. */
  private static void assertKeepsWaiting(TestNode node, String problem) {
    RunningNode running = requireNonNull(node.running);
    Deadline.await(() -> running.vitals().problems().toString().contains(problem));
    assertThat(running.obstacle()).isEqualTo(Obstacle.NONE);
  }

  private static CompletableFuture<Void> notifyWhenStarted(
      TestNode node, NotifySocket socket, Duration timeout) {
    return Background.run(
        "notify",
        () -> new Systemd(socket.path(), timeout).notifyWhenStarted(requireNonNull(node.running)));
  }
}

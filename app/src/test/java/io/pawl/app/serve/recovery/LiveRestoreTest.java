// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve.recovery;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ObjectArrays;
import com.google.common.collect.Sets;
import com.google.common.hash.Hashing;
import io.pawl.app.api.ClusterApi;
import io.pawl.app.api.json.Json;
import io.pawl.app.backup.BackupSchedule;
import io.pawl.app.campaign.check.DataFiles;
import io.pawl.app.cli.Output;
import io.pawl.app.client.PawlClient;
import io.pawl.app.harness.GoldenFiles;
import io.pawl.app.harness.Programs;
import io.pawl.app.harness.TestCluster;
import io.pawl.app.harness.TestCluster.Kind;
import io.pawl.app.harness.TestHttpClient;
import io.pawl.app.harness.TestNode;
import io.pawl.app.replica.SnapshotFile;
import io.pawl.app.replica.TestDirectories;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.ports.error.LogError;
import io.pawl.ports.error.StoreError;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Restores a backup on a running cluster. The fault campaign interrupts it at random moments. */
@Execution(ExecutionMode.CONCURRENT)
final class LiveRestoreTest {
  private static final String VALUE = "/v1/values/db";

  @TempDir Path directory;

  @Test
  void a_restore_needs_confirmation_and_an_intact_backup_and_can_be_undone() throws IOException {
    try (TestCluster cluster = new TestCluster(directory, Kind.IN_PROCESS, "mvstore");
        PawlClient pawl = cluster.client(0)) {
      TestHttpClient http = cluster.member(0);
      String token = http.createToken("app").token();
      Path backup = backUpAndChange(pawl);
      Path modified = Files.copy(backup, directory.resolve("modified"));
      TestDirectories.corrupt(modified);

      assertThat(restore(http, backup, "undo").err()).contains("Nothing was restored", "--yes");
      assertThat(restore(http, modified, "undo", "--yes").err())
          .contains("SNAPSHOT_MALFORMED", "Nothing was restored");
      assertThat(http.get(VALUE).body()).isEqualTo("later");
      assertThat(members(cluster.node(0))).hasSize(1);

      Output restored = restore(http, backup, "undo", "--yes");
      assertThat(restored.out()).as(restored.err()).contains("Operator token");
      assertThat(http.get(VALUE).body()).isEqualTo("backed up");
      assertThat(http.send("GET", "/v1/revision", "", "X-Vault-Token", token).statusCode())
          .isEqualTo(401);
      assertThat(pawl.keys().keys())
          .as("the active keys are new")
          .filteredOn(key -> key.state().equals("active"))
          .hasSize(2)
          .allMatch(key -> key.origin().isEmpty());
      long revision = http.status().toStatus().revision();

      Output undone = restore(http, directory.resolve("undo"), "redo", "--yes", "--keep-tokens");
      assertThat(http.get(VALUE).body()).as(undone.err()).isEqualTo("later");
      assertThat(http.send("GET", "/v1/revision", "", "X-Vault-Token", token).statusCode())
          .isEqualTo(200);
      assertThat(http.status().toStatus().revision()).isGreaterThan(revision + (1L << 32));
    }
  }

  @Test
  @Tag("faults")
  void a_member_that_misses_two_restores_follows_unless_it_was_removed() throws IOException {
    try (TestCluster cluster =
            new TestCluster(directory, Kind.AUDITED, "mvstore", "rocksdb", "mvstore");
        PawlClient pawl = cluster.client(1)) {
      Path backup = backUpAndChange(pawl);
      try (PawlClient withToken =
          cluster.client(1, pawl.access().createToken("root", true, Optional.empty()).token())) {
        assertThatThrownBy(() -> withToken.cluster().prepareRestore(backup, false))
            .hasMessageContaining("NOT_AUTHENTICATED");
      }
      cluster.node(2).awaitAccepted();
      cluster.stop(2);

      for (int i = 0; i < 2; i++) {
        String restored = pawl.cluster().prepareRestore(backup, false);
        pawl.cluster().commitRestore(restored);
        pawl.cluster().awaitMembers(restored, Set.of("n1", "n2"));
      }
      cluster.start(2);

      assertAllServe(cluster, "backed up");

      cluster.stop(2);
      pawl.cluster().removeMember("n3");
      try (PawlClient first = cluster.client(0)) {
        first.cluster().commitRestore(first.cluster().prepareRestore(backup, false));
      }
      cluster.start(2);

      assertThat(cluster.node(2).awaitHalt().sentinel()).isEqualTo(LogError.MEMBER_REMOVED);
    }
  }

  @Test
  @Tag("faults")
  void a_restart_discards_a_prepared_restore_but_completes_a_committed_one() throws IOException {
    try (TestCluster cluster =
            new TestCluster(directory, Kind.IN_PROCESS, "mvstore", "mvstore", "mvstore");
        PawlClient pawl = cluster.client(0)) {
      Path backup = backUpAndChange(pawl);
      String abandoned = pawl.cluster().prepareRestore(backup, false);
      cluster.stop(0);
      cluster.start(0);
      assertAllServe(cluster, "later");
      assertThatThrownBy(() -> pawl.cluster().commitRestore(abandoned))
          .hasMessageContaining("RESTORE_INTERRUPTED");

      Set<String> old = members(cluster.node(0));
      String prepared = pawl.cluster().prepareRestore(backup, false);
      Path first =
          cluster
              .node(0)
              .data
              .resolve(Sets.difference(members(cluster.node(0)), old).iterator().next());
      byte[] seed = Files.readAllBytes(first.resolve("seed"));
      TestDirectories.corrupt(first.resolve("seed"));
      assertThatThrownBy(() -> pawl.cluster().commitRestore(prepared))
          .hasMessageContaining("SNAPSHOT_MALFORMED");
      Files.write(first.resolve("seed"), seed);

      // The node cannot record its new identity, and so halts between the two clusters.
      Path obstacle =
          Files.createDirectories(first.resolveSibling("pawl.internal/node.pawl-tmp/obstacle"));
      cluster.member(0).send("POST", "/v1/cluster/restore/" + prepared, "");
      assertThat(cluster.node(0).awaitHalt().sentinel()).isEqualTo(StoreError.STORE_UNAVAILABLE);
      for (int i = 1; i < 3; i++) {
        TestHttpClient member = cluster.member(i);
        Deadline.await(() -> member.notReadyReason().contains("Waiting for member n1"));
        assertThat(member.send("PUT", VALUE, "lost").body()).contains("RESTORE_IN_PROGRESS");
        assertThat(member.get(VALUE).statusCode()).isEqualTo(503);
      }

      cluster.stop(2);
      assertThat(cluster.member(1).send("POST", "/v1/cluster?from=data&force=true", "").body())
          .contains("A restore has replaced this cluster");

      cluster.stopAll();
      Files.delete(obstacle);
      Files.delete(first.resolve("store-mvstore/pawl.closed"));
      // Until it has replayed its log, the old member knows neither the handover nor the cluster
      // version.
      Files.delete(
          first.resolveSibling(old.iterator().next()).resolve("store-mvstore/pawl.closed"));
      cluster.start(1);
      cluster.start(2);
      Deadline.await(() -> cluster.member(2).status().toStatus().leader().isPresent());
      cluster.start(0);
      assertAllServe(cluster, "backed up");
    }
  }

  @Test
  @Tag("faults")
  void a_backup_of_release_1_0_does_not_lower_the_cluster_version() throws IOException {
    GoldenFiles golden = GoldenFiles.of(1);
    try (TestNode node = new TestNode(directory)) {
      Files.write(node.kek, Files.readAllBytes(golden.kek()));

      assertThat(restore(node.start().http(), golden.backup(), "undo", "--yes").err())
          .contains("is a backup of cluster", "--force");
      Output restored = restore(node.http(), golden.backup(), "undo", "--yes", "--force");

      assertThat(node.http().get("/v1/values/" + GoldenFiles.VALUE).body())
          .as(restored.err())
          .isEqualTo("newer");
      assertThat(node.http().status().clusterVersion()).contains(ClusterVersion.SUPPORTED.value());
    }
  }

  /**
   * A named pipe in place of the upload shows when the member has opened it for its first check.
   */
  @Test
  @Tag("faults")
  void an_upload_that_is_swapped_after_its_first_check_is_refused() throws IOException {
    try (TestNode node = new TestNode(directory).start();
        PawlClient pawl = node.http().pawlClient()) {
      byte[] intended = Files.readAllBytes(backUpAndChange(pawl));
      Path other = directory.resolve("other");
      var unused = pawl.cluster().backup(other);
      // Starts an upload, so that the member does not delete the file as abandoned.
      var unusedCluster = pawl.cluster().prepareRestore(other, false);
      Set<String> before = members(node);
      Path upload = node.data.resolve("pawl.internal/source");
      Programs.run("mkfifo", upload);
      String hash = Hashing.sha256().hashBytes(intended).toString();
      String request = Json.write(new ClusterApi.RestoreRequest(hash, intended.length, false));

      var response =
          CompletableFuture.supplyAsync(
              () -> node.http().send("POST", "/v1/cluster/restore", request));
      try (OutputStream pipe = Files.newOutputStream(upload)) {
        pipe.write(intended);
        Files.move(other, upload, StandardCopyOption.ATOMIC_MOVE);
      }

      assertThat(Deadline.join(response).body()).contains("RESTORE_INTERRUPTED");
      assertThat(members(node)).isEqualTo(before);
    }
  }

  @Test
  @Tag("faults")
  void a_scheduled_backup_follows_a_restore_at_once() throws IOException {
    Path backups = Files.createDirectory(directory.resolve("backups"));
    try (TestNode node = new TestNode(directory);
        PawlClient pawl = node.http().pawlClient()) {
      node.backups = new BackupSchedule(backups, Duration.ofDays(1), 2);
      node.start();
      Path first = awaitBackup(backups, "-000001-");

      String restored = pawl.cluster().prepareRestore(first, false);
      pawl.cluster().commitRestore(restored);

      assertThat(SnapshotFile.claimedCluster(awaitBackup(backups, "-000002-")))
          .hasToString(restored);
    }
  }

  private static Path awaitBackup(Path backups, String sequence) {
    Supplier<Optional<Path>> find =
        () ->
            DataFiles.list(backups).stream()
                .filter(file -> file.toString().contains(sequence))
                .findAny();
    Deadline.await(() -> "there is a backup " + sequence, () -> find.get().isPresent());
    return find.get().orElseThrow();
  }

  private Path backUpAndChange(PawlClient pawl) throws IOException {
    Path backup = directory.resolve("backup");
    pawl.put("db", "backed up");
    var unused = pawl.cluster().backup(backup);
    pawl.put("db", "later");
    return backup;
  }

  private Output restore(TestHttpClient member, Path backup, String save, String... options) {
    String[] command = {
      "restore",
      backup.toString(),
      "--save=" + directory.resolve(save),
      "--addr=" + member.url(),
      Output.UNTIL_DEADLINE
    };
    return Output.of(ObjectArrays.concat(command, options, String.class));
  }

  private static void assertAllServe(TestCluster cluster, String content) {
    cluster.awaitMembers(0, 1, 2);
    for (int i = 0; i < 3; i++) {
      TestNode node = cluster.node(i);
      assertThat(node.http().get(VALUE).body()).isEqualTo(content);
      Deadline.await(
          () -> node.name + " has deleted its other members", () -> members(node).size() == 1);
    }
  }

  private static Set<String> members(TestNode node) {
    return Set.of(requireNonNull(node.data.resolve("pawl.internal/created").toFile().list()));
  }
}

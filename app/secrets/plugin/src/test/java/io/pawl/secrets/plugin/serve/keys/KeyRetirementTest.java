// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.keys;

import static io.pawl.secrets.plugin.harness.TestCluster.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pawl.adapters.ratis.disk.StoredEntry;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.core.Thief;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.registry.DekId;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.LogFiles;
import io.pawl.secrets.plugin.harness.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Retires a real cluster's first keys, which authenticated its first entries and configurations.
 */
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class KeyRetirementTest {
  @TempDir Path directory;
  private TestCluster cluster;
  private PawlClient pawl;
  private KeyApi.Key storage;
  private KeyApi.Key raft;

  @BeforeEach
  void start() throws IOException {
    cluster =
        new TestCluster(directory, TestCluster.Kind.IN_PROCESS, "mvstore", "mvstore", "mvstore");
    cluster.awaitMembers(0, 1, 2);
    pawl = cluster.client(0);
    pawl.put("secret/a", SECRET);
    storage = active(Purpose.STORAGE);
    raft = active(Purpose.RAFT);
  }

  @AfterEach
  void close() throws IOException {
    pawl.close();
    cluster.close();
  }

  @Test
  void members_restart_rebuild_lag_and_join_without_the_first_keys() throws Exception {
    List<String> ids = memberIds();
    assertRefused(raft, CoreError.KEY_ACTIVE, "pawl rotate --purpose raft");
    cluster.stop(2);
    rotateBoth();
    assertRefused(storage, ClusterError.MEMBERS_NOT_READY, "n3 is unreachable.");
    cluster.start(2);
    cluster.awaitReady();

    retireBoth();
    assertThat(pawl.keys().keys()).hasSize(2);
    assertThat(cluster.member(1).send("POST", "/v1/writers/w", registration(raft, 0)).body())
        .contains("KEY_UNKNOWN");

    cluster.stopAll();
    for (int i = 0; i < cluster.size(); i++) {
      assertThat(new Thief(cluster.node(i).kek).steal(cluster.node(i).data).dataKeys())
          .hasSize(2)
          .doesNotContain(raft.id(), storage.id());
    }
    TestDirectories.delete(cluster.node(1).memberDirectory().resolve("store-mvstore"));
    startAll();
    assertServes(0, 1, 2);

    // n3 misses a new raft key, which it can only get from a snapshot.
    cluster.stop(2);
    assertThat(pawl.rotateKey(Purpose.RAFT).key()).isPositive();
    compactRunningMembers();
    cluster.start(2);
    assertServes(2);
    assertThat(memberIds()).isEqualTo(ids);

    int joiner = cluster.add("mvstore");
    cluster.start(joiner);
    cluster.awaitMembers(0, 1, 2, joiner);
    ids = memberIds();
    cluster.stopAll();
    startAll();
    assertServes(0, 1, 2, joiner);
    assertThat(memberIds()).isEqualTo(ids);
  }

  @Test
  void a_member_without_a_usable_configuration_falls_back_on_the_one_in_its_log()
      throws IOException {
    List<String> ids = memberIds();
    rotateBoth();
    retireBoth();
    // Every term starts with a configuration, whereas a compaction may or may not leave one.
    cluster.stopAll();
    startAll();
    assertServes(0, 1, 2);
    cluster.stop(2);
    assertThat(hasConfigurationInLog(2)).isTrue();
    interruptSnapshotAfterConfiguration();

    cluster.start(2);

    assertServes(2);
    assertThat(memberIds()).isEqualTo(ids);
    assertFormsQuorumWithoutFirstMember();
  }

  @Test
  void a_member_without_any_configuration_rejoins() throws IOException {
    List<String> ids = memberIds();
    String id = cluster.member(2).status().id();
    cluster.stop(2);
    // An election just after the compaction would append another configuration.
    Deadline.await(
        () -> "n3 has purged its configurations",
        () -> {
          cluster.start(2);
          assertServes(2);
          var unused = cluster.member(2).send("POST", "/v1/compaction?member=" + id, "");
          cluster.stop(2);
          return !hasConfigurationInLog(2);
        });
    interruptSnapshotAfterConfiguration();

    cluster.start(2);

    assertServes(2);
    cluster.awaitMembers(0, 1, 2);
    assertThat(memberIds()).hasSameSizeAs(ids).doesNotContain(id);
    assertFormsQuorumWithoutFirstMember();
  }

  /**
   * Leaves n3 as if it had crashed between storing a snapshot's configuration and the snapshot,
   * which has the configuration's key.
   */
  private void interruptSnapshotAfterConfiguration() throws IOException {
    assertThat(pawl.rotateKey(Purpose.RAFT).key()).isPositive();
    Deadline.await(
        () -> "the leader uses the new key",
        () -> {
          compactRunningMembers();
          return configurationKey(0).equals(Optional.of(new DekId(active(Purpose.RAFT).id())));
        });
    Files.copy(
        logOf(0).configurationFile(),
        logOf(2).configurationFile(),
        StandardCopyOption.REPLACE_EXISTING);
  }

  /** Only a full member can form a quorum with n2. */
  private void assertFormsQuorumWithoutFirstMember() {
    cluster.stop(0);
    pawl.put("secret/b", SECRET);
  }

  @Test
  void the_leader_rotates_a_raft_key_whose_epochs_run_low() throws IOException {
    assertThat(
            cluster
                .member(0)
                .send("POST", "/v1/writers/w", registration(raft, 0xff00))
                .statusCode())
        .isEqualTo(200);

    Deadline.await(() -> "the key is rotated", () -> active(Purpose.RAFT).id() != raft.id());
    List<String> ids = memberIds();
    cluster.stopAll();
    TestDirectories.delete(cluster.node(1).memberDirectory().resolve("store-mvstore"));
    startAll();

    assertServes(0, 1, 2);
    assertThat(memberIds()).isEqualTo(ids);
    assertThat(pawl.keys().keys()).hasSize(3);
  }

  private KeyApi.Key active(Purpose purpose) {
    return pawl.keys().keys().stream()
        .filter(key -> key.isActiveFor(purpose))
        .findFirst()
        .orElseThrow();
  }

  private static String registration(KeyApi.Key key, int epoch) {
    return Json.write(new KeyApi.RegisterRequest(key.id(), epoch, "01".repeat(16)));
  }

  private void rotateBoth() {
    for (Purpose purpose : Purpose.values()) {
      assertThat(pawl.rotateKey(purpose).key()).isPositive();
    }
    Deadline.await(() -> "re-encryption ends", () -> pawl.keys().leftToReencrypt() == 0);
  }

  private void retireBoth() {
    pawl.retireKey(new DekId(raft.id()), new DekId(storage.id()));
  }

  private void compactRunningMembers() {
    Deadline.await(
        () -> "n1 and n2 compact",
        () ->
            cluster
                .member(0)
                .send("POST", "/v1/compaction", "")
                .body()
                .contains("\"n3 is unreachable.\""));
  }

  private void assertRefused(KeyApi.Key key, Sentinel sentinel, String... phrases) {
    Fault fault = catchThrowableOfType(Fault.class, () -> pawl.retireKey(new DekId(key.id())));
    assertThat(fault).hasMessageContainingAll(phrases);
    assertThat(fault.sentinel()).isEqualTo(sentinel);
  }

  private void startAll() {
    for (int i = 0; i < cluster.size(); i++) {
      cluster.start(i);
    }
  }

  private void assertServes(int... members) {
    for (int i : members) {
      cluster.node(i).awaitReady();
      assertThat(cluster.member(i).get("/v1/values/a").body()).isEqualTo(SECRET);
    }
  }

  /** A member that cannot authenticate its log rejoins under a new id. */
  private List<String> memberIds() {
    return pawl.cluster().members().stream().map(MemberApi.MemberReport::id).toList();
  }

  private StoredLog logOf(int member) throws IOException {
    Path segment = LogFiles.segments(cluster.node(member).data).get(0);
    return new StoredLog(segment.resolve("../..").normalize());
  }

  private boolean hasConfigurationInLog(int member) {
    try {
      return LogFiles.read(cluster.node(member).data).stream()
          .anyMatch(LogEntryProto::hasConfigurationEntry);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Optional<DekId> configurationKey(int member) {
    try {
      return logOf(member).readConfiguration().flatMap(StoredEntry::requiredKey);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

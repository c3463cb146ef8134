// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.keys;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestNode;
import io.pawl.secrets.plugin.harness.TransitLoad;
import io.pawl.secrets.plugin.harness.TransitLoad.Sample;
import io.pawl.secrets.plugin.harness.TransitLoad.Session;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three processes encrypt under one transit key while their memory, their disks and finally the
 * registry itself lose the epochs that they have used.
 *
 * <p>The disk images and the backup are taken first, and members register further epochs under the
 * same version before any of them is put back. A member that trusted one would repeat a nonce.
 */
@Tag("long")
final class TransitNoncesTest {
  private static final int MEMBERS = 3;

  /** What each member encrypts in each of the twelve phases. */
  private static final long PER_PHASE = 28_000;

  @TempDir Path directory;
  private TestCluster cluster;
  private TransitLoad load;

  @BeforeEach
  void start() throws IOException {
    cluster =
        new TestCluster(directory, TestCluster.Kind.PROCESSES, "rocksdb", "mvstore", "rocksdb");
    cluster.awaitMembers(0, 1, 2);
    load = new TransitLoad(cluster);
    post("sys/mounts/transit", "{\"type\":\"transit\"}");
  }

  @AfterEach
  void close() throws IOException {
    try {
      load.close();
    } finally {
      cluster.close();
    }
  }

  @Test
  void a_million_ciphertexts_share_no_nonce_through_kills_clones_rotations_and_a_restore()
      throws IOException {
    assertThat(versionsOf(encrypt("the first use"))).containsExactly(1L);
    rotate("a rotation", 2);

    Path backup = takeBackup();
    Set<DekId> backedUp = keysOf(load.samples());
    int leader = cluster.leader();
    int follower = (leader + 1) % MEMBERS;
    Path leaderImage = takeImage(leader, cluster.node(leader).memberDirectory());
    Path followerImage = takeImage(follower, cluster.node(follower).data);

    killAndRestart("killing the leader", leader);
    rollBack(leader, leaderImage);
    killAndRestart("killing a follower", follower);
    replaceWithClone(follower, followerImage);
    rotateStorageKey();
    rotate("a rotation under the new storage key", 3);
    assertDecryptsOnly(sample -> true);

    Set<DekId> before = keysOf(load.samples());
    restore(backup);
    List<Sample> restored = encrypt("the restore");
    // The members race to add a version. It has the number of a lost one, but is another key.
    assertThat(versionsOf(restored)).containsExactly(3L);
    assertThat(keysOf(restored)).hasSize(1).doesNotContainAnyElementsOf(before);
    assertDecryptsOnly(
        sample -> backedUp.contains(sample.session().key()) || restored.contains(sample));

    assertThat(load.distinctNonces()).isGreaterThanOrEqualTo(1_000_000);
    for (int member = 0; member < MEMBERS; member++) {
      assertThat(load.singles(member)).isPositive();
    }
  }

  /** Runs a phase without a fault, and returns its samples. Every member must contribute. */
  private List<Sample> encrypt(String phase) {
    load.request(phase, PER_PHASE);
    return finish(phase);
  }

  private List<Sample> finish(String phase) {
    for (int member = 0; member < MEMBERS; member++) {
      load.await(member);
    }
    List<Sample> samples = samples(sample -> sample.phase().equals(phase));
    assertThat(samples).extracting(Sample::member).contains(0, 1, 2);
    for (Sample sample : samples) {
      assertThat(sample.session().slot())
          .isEqualTo(NodeId.of(new NodeName(cluster.node(sample.member()).name)).slot());
    }
    return samples;
  }

  /** Starts a phase, and returns when a member is in the middle of it. */
  private void begin(String phase, int member) {
    load.request(phase, PER_PHASE);
    Deadline.await(
        () -> phase + " has begun",
        () -> !samples(each -> each.phase().equals(phase) && each.member() == member).isEmpty());
  }

  private void rotate(String phase, long expectedVersion) {
    begin("during " + phase, 0);
    post("transit/keys/key/rotate", "");
    var unused = finish("during " + phase);
    assertThat(versionsOf(encrypt("after " + phase))).containsExactly(expectedVersion);
  }

  private void rotateStorageKey() {
    begin("a storage rotation", 0);
    try (PawlClient pawl = cluster.client(0)) {
      assertThat(pawl.rotateKey(Purpose.STORAGE).key()).isPositive();
    }
    assertThat(versionsOf(finish("a storage rotation"))).containsExactly(2L);
  }

  private void killAndRestart(String phase, int member) {
    kill(phase, member);
    restartWithNewEpoch(phase, member);
  }

  /** Puts old files back in place, which nothing on the disk reveals. */
  private void rollBack(int member, Path image) throws IOException {
    Path files = cluster.node(member).memberDirectory();
    kill("a rollback", member);
    TestDirectories.copy(image, files);
    restartWithNewEpoch("a rollback", member);
  }

  /** Starts a clone next to the original, which it must not join, and then in place of it. */
  private void replaceWithClone(int member, Path image) throws IOException {
    TestNode original = cluster.node(member);
    String id = original.http().status().id();
    int clone = cluster.add(original.engine, original.name);
    TestDirectories.copy(image, cluster.node(clone).data);
    cluster.start(clone);
    var unused = encrypt("a clone next to its original");
    Deadline.await(() -> "the clone exits", () -> !cluster.node(clone).isRunning());
    assertThat(original.http().status().id()).isEqualTo(id);

    kill("a clone", member);
    original.data = image;
    restartWithNewEpoch("a clone", member);
    assertThat(original.http().status().id()).isNotEqualTo(id);
  }

  /** Kills a member in the middle of a phase, which the others finish without it. */
  private void kill(String phase, int member) {
    begin(phase, member);
    cluster.kill(member);
    load.await((member + 1) % MEMBERS);
    load.await((member + 2) % MEMBERS);
  }

  private void restartWithNewEpoch(String phase, int member) {
    Session last = lastSession(member);
    cluster.start(member);
    cluster.node(member).awaitReady();
    load.request(phase, TransitLoad.BATCH_SIZE);
    var unused = finish(phase);
    // The member may have rejoined under a new id, and the next fault needs a full cluster.
    cluster.awaitMembers(0, 1, 2);

    assertThat(lastSession(member).key()).isEqualTo(last.key());
    assertThat(lastSession(member).epoch().value()).isGreaterThan(last.epoch().value());
  }

  private Path takeBackup() throws IOException {
    Path backup = directory.resolve("backup");
    try (PawlClient pawl = cluster.client(0)) {
      assertThat(pawl.cluster().backup(backup).length()).isEqualTo(Files.size(backup));
    }
    return backup;
  }

  /** Copies files of a frozen member, as a volume snapshot does. */
  private Path takeImage(int member, Path files) throws IOException {
    Path image = directory.resolve("image" + member);
    cluster.node(member).signal("STOP");
    TestDirectories.copy(files, image);
    cluster.node(member).signal("CONT");
    return image;
  }

  /** The new members have the names of the old ones, and therefore their slots. */
  private void restore(Path backup) throws IOException {
    ClusterId lost = cluster.node(0).clusterId();
    for (int member = 0; member < MEMBERS; member++) {
      cluster.kill(member);
      TestDirectories.delete(cluster.node(member).data);
    }
    for (int member = 0; member < MEMBERS; member++) {
      cluster.start(member);
    }
    Deadline.await(() -> "the first node is up", cluster.member(0)::isUp);
    try (PawlClient pawl = cluster.member(0).pawlClient()) {
      assertThat(ClusterId.parse(pawl.cluster().init(backup, false).cluster())).isNotEqualTo(lost);
    }
    cluster.awaitMembers(0, 1, 2);
  }

  /** Asserts that every member decrypts these samples, and rejects all others. */
  private void assertDecryptsOnly(Predicate<Sample> isDecryptable) {
    for (Sample sample : load.samples()) {
      String body = Json.write(Map.of("ciphertext", sample.ciphertext()));
      for (int member = 0; member < MEMBERS; member++) {
        assertThat(cluster.member(member).send("POST", "/v1/transit/decrypt/key", body).body())
            .as("%s on member %s", sample, member)
            .contains(
                isDecryptable.test(sample)
                    ? TransitLoad.plaintext(sample.phase())
                    : "message authentication failed");
      }
    }
  }

  private void post(String path, String body) {
    HttpResponse<String> response = cluster.member(0).send("POST", "/v1/" + path, body);
    assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
  }

  private List<Sample> samples(Predicate<Sample> filter) {
    return load.samples().stream().filter(filter).toList();
  }

  private Session lastSession(int member) {
    return requireNonNull(Iterables.getLast(samples(sample -> sample.member() == member)))
        .session();
  }

  private static Set<Long> versionsOf(List<Sample> samples) {
    return samples.stream().map(Sample::version).collect(toSet());
  }

  private static Set<DekId> keysOf(List<Sample> samples) {
    return samples.stream().map(sample -> sample.session().key()).collect(toSet());
  }
}

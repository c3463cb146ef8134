// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.ports.testkit.Deadline.await;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.adapters.ratis.snapshot.SnapshotDirectory;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.ports.log.Applicant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.util.MD5FileUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each test starts with a stopped member, n1, whose snapshot has replaced its first entries.
@Execution(ExecutionMode.CONCURRENT)
final class SnapshotVerifierTest {
  @TempDir Path directory;

  private TestCluster cluster;
  private Path snapshot;
  private Path digest;

  @BeforeEach
  void takeSnapshot() throws IOException {
    cluster = new TestCluster(directory, 2);
    cluster.start("n1");
    cluster.append(1);
    cluster.log("n1").compact();
    cluster.stop("n1");
    snapshot = new SnapshotDirectory(cluster.stored("n1").directory()).newest().orElseThrow();
    digest = MD5FileUtil.getDigestFileForFile(snapshot.toFile()).toPath();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void the_first_scrub_authenticates_the_snapshot_and_startup_does_not() throws IOException {
    cluster.start("n1");
    assertThat(cluster.applier("n1").snapshotsVerified()).isZero();

    scrub();
    scrub();

    assertThat(cluster.applier("n1").snapshotsVerified()).isEqualTo(1);
  }

  @Test
  void a_snapshot_is_authenticated_before_it_is_sent() {
    cluster.start("n1");

    assertJoinerGetsTheState();

    assertThat(cluster.applier("n1").snapshotsVerified()).isEqualTo(1);
  }

  @Test
  void a_forged_snapshot_is_never_sent_and_the_next_startup_replaces_it() throws IOException {
    forge();
    cluster.start("n1");

    assertTransferHalts();

    assertThat(cluster.applier("n2").snapshotsRead()).isZero();
    assertRestartReplacesTheSnapshot();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_scrub_finds_a_changed_snapshot_and_the_next_startup_replaces_it(boolean isDigestForged)
      throws IOException {
    if (isDigestForged) {
      forge();
    } else {
      damage();
    }
    cluster.start("n1");

    assertThatThrownBy(this::scrub).hasMessageStartingWith("SNAPSHOT_MALFORMED");

    assertRestartReplacesTheSnapshot();
  }

  @Test
  void a_snapshot_that_is_damaged_after_its_authentication_is_replaced_too() throws IOException {
    cluster.start("n1");
    scrub();
    Files.writeString(snapshot, MemoryApplier.FORGERY + "\n" + Files.readString(snapshot));

    assertTransferHalts();

    assertRestartReplacesTheSnapshot();
  }

  /// Startup compares only the genuine snapshot with the log, but trusts the digest of the fork.
  @Test
  void a_fork_that_takes_the_place_of_the_snapshot_after_startup_is_not_sent() throws IOException {
    String genuine = Files.readString(snapshot);
    String fork = genuine.replaceFirst("\\d\n$", "7\n"); // It must have the same size.
    Files.writeString(snapshot, fork);
    forgeDigest();
    Files.writeString(snapshot, genuine);
    cluster.start("n1");
    Files.writeString(snapshot, fork);

    assertTransferHalts();

    assertRestartReplacesTheSnapshot();
  }

  @Test
  void startup_replaces_a_snapshot_from_another_history() throws IOException {
    Files.writeString(snapshot, "7\n", APPEND);
    forgeDigest();

    cluster.start("n1");

    assertJoinerGetsTheState();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "abcd", "not a digest, but just as long ..."})
  void startup_authenticates_a_whole_snapshot_whose_digest_is_unusable(String recorded)
      throws IOException {
    damage();
    Files.writeString(digest, recorded);

    cluster.start("n1");

    assertThat(snapshot).content().doesNotContain(MemoryApplier.FORGERY);
    scrub();
  }

  @Test
  void a_wrong_digest_of_an_intact_snapshot_is_corrected() throws IOException {
    String correct = Files.readString(digest);
    Files.writeString(digest, "0".repeat(correct.length()));
    cluster.start("n1");
    assertThatThrownBy(this::scrub).hasMessageStartingWith("SNAPSHOT_MALFORMED");

    cluster.stop("n1");
    cluster.start("n1");

    scrub();
    assertThat(digest).hasContent(correct);
  }

  private void damage() throws IOException {
    Files.writeString(snapshot, MemoryApplier.FORGERY + "\n", APPEND);
  }

  private void forge() throws IOException {
    damage();
    forgeDigest();
  }

  private void forgeDigest() throws IOException {
    Files.writeString(digest, MD5FileUtil.computeMd5ForFile(snapshot.toFile()).toString());
  }

  private void scrub() {
    cluster.log("n1").scrub(bytes -> {});
  }

  /// Lets n2 try to join, which makes n1 halt.
  private void assertTransferHalts() {
    cluster.awaitLeader();
    cluster.start("n2");
    Applicant joiner = new Applicant(cluster.member("n2"), ClusterVersion.SUPPORTED, false);
    await(() -> {
      cluster.log("n1").join(joiner);
      return !cluster.halts().isEmpty() || cluster.applier("n2").snapshotsRead() > 0;
    });
    assertThat(cluster.halts()).map(Fault::sentinel).containsExactly(LogError.SNAPSHOT_MALFORMED);
    cluster.stop("n2");
  }

  private void assertRestartReplacesTheSnapshot() {
    cluster.stop("n1");
    cluster.halts().clear();
    cluster.start("n1");

    scrub();
    assertJoinerGetsTheState();
  }

  private void assertJoinerGetsTheState() {
    cluster.start("n2");
    cluster.join("n2");
    await(() -> !cluster.applier("n2").proposals().isEmpty());
    assertThat(cluster.applier("n2").proposals()).isEqualTo(cluster.applier("n1").proposals());
    assertThat(cluster.applier("n2").snapshotsRead()).isEqualTo(1);
    assertThat(cluster.halts()).isEmpty();
  }
}

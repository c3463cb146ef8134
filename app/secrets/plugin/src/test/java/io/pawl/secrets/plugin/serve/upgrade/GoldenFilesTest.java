// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.OfflineLog;
import io.pawl.adapters.ratis.disk.SyncMark;
import io.pawl.adapters.ratis.disk.VoteFile;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.node.directory.VersionMarker;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.GoldenStates;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.keys.RaftCipher;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.seal.Keystore;
import io.pawl.ports.kek.Kek;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.Features;
import io.pawl.secrets.plugin.harness.GoldenFiles;
import io.pawl.secrets.plugin.harness.TestNode;
import io.pawl.secrets.plugin.state.GoldenHistories;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every release must read the files of the previous one. If this test fails, do not record the
 * files again: restore compatibility.
 */
@Execution(ExecutionMode.CONCURRENT)
final class GoldenFilesTest {
  @TempDir Path directory;

  static Stream<GoldenFiles> versions() {
    return GoldenStates.frozenVersions().mapToObj(GoldenFiles::of);
  }

  @ParameterizedTest
  @MethodSource("versions")
  void the_log_the_snapshot_and_the_backup_load_to_the_recorded_state(GoldenFiles golden)
      throws IOException {
    TestNode node = nodeWithKekOf(golden, directory);
    TestDirectories.copy(golden.data(), node.data);
    ClusterId cluster = ClusterId.parse(golden.expected().cluster());
    String expected = golden.expected().fingerprint();

    try (Kek kek = new KekLocation.InFile(node.kek).open();
        UnwrappedKeys keys = new UnwrappedKeys(kek, new Keystore(cluster))) {
      LocalStore replayed = TestStates.newStore(Features.CATALOG);
      new OfflineLog(node.memberDirectory().resolve("log"), cluster)
          .replay(
              new StoreApplier(Features.CATALOG, cluster, replayed, kek::unwrap),
              RaftCipher.of(Features.CATALOG, keys, Features.CATALOG.state(replayed)));
      assertThat(GoldenHistories.fingerprint(replayed)).as("log").isEqualTo(expected);

      Map<Path, String> files =
          Map.of(
              golden.snapshot(), expected, golden.backup(), golden.expected().backupFingerprint());
      files.forEach(
          (file, fingerprint) -> {
            LocalStore loaded = TestStates.newStore(Features.CATALOG);
            new StoreApplier(Features.CATALOG, cluster, loaded, kek::unwrap).readSnapshot(file);
            assertThat(GoldenHistories.fingerprint(loaded)).as("%s", file).isEqualTo(fingerprint);
          });
    }
  }

  /** A node would hide an incompatibility in the store, by rebuilding it as if corrupt. */
  @ParameterizedTest
  @MethodSource("versions")
  void the_store_is_intact(GoldenFiles golden) throws IOException {
    TestNode node = nodeWithKekOf(golden, directory);
    TestDirectories.copy(golden.data(), node.data);

    try (LocalStore store = node.openStore(ClusterId.parse(golden.expected().cluster()))) {
      assertThat(GoldenHistories.fingerprint(store)).isEqualTo(golden.expected().fingerprint());
    }
  }

  /** A node would hide an incompatibility in these files, by repairing them as if corrupt. */
  @ParameterizedTest
  @MethodSource("versions")
  void the_files_with_checksums_are_intact(GoldenFiles golden) throws IOException {
    TestNode node = nodeWithKekOf(golden, directory);
    TestDirectories.copy(golden.data(), node.data);

    try (Kek kek = new KekLocation.InFile(node.kek).open()) {
      assertThat(new SyncMark(TestDirectories.largestFile(node.data, "sync-mark")).read())
          .hasValue(
              SnapshotFile.verify(golden.snapshot(), kek::unwrap).lastApplied().position().index());
    }
    assertThat(new VoteFile(TestDirectories.largestFile(node.data, "raft-meta")).isIntact())
        .isTrue();
    assertThat(VersionMarker.open(() -> node.data.resolve("pawl.internal/version")).get().value())
        .isEqualTo(golden.clusterVersion());
  }

  @ParameterizedTest
  @MethodSource("versions")
  @Tag("faults")
  void a_node_restores_the_backup_and_serves_its_data(GoldenFiles golden) throws IOException {
    try (TestNode node = nodeWithKekOf(golden, directory);
        PawlClient pawl = node.http().pawlClient()) {
      node.engine = "rocksdb";
      node.launch();

      var unused = pawl.cluster().init(golden.backup(), /* keepTokens= */ true);

      assertThat(pawl.cluster().status().clusterVersion()).contains(golden.clusterVersion());
      assertServes(golden, node, pawl);
    }
  }

  /** A checkout is a copy of the data directory, so the node is suspended until it is recovered. */
  @ParameterizedTest
  @MethodSource("versions")
  @Tag("faults")
  void a_node_recovers_the_data_directory_and_serves_its_data(GoldenFiles golden)
      throws IOException {
    try (TestNode node = nodeWithKekOf(golden, directory);
        PawlClient pawl = node.http().pawlClient()) {
      TestDirectories.copy(golden.data(), node.data);
      node.launch();

      var unused = pawl.cluster().recover();

      assertServes(golden, node, pawl);
    }
  }

  static void assertServes(GoldenFiles golden, TestNode node, PawlClient pawl) throws IOException {
    GoldenFiles.Expected expected = golden.expected();
    node.awaitReady();
    assertThat(
            node.http()
                .send(
                    "GET",
                    "/v1/values/" + GoldenFiles.VALUE + "?version=1",
                    "",
                    "X-Vault-Token",
                    expected.token())
                .body())
        .isEqualTo(GoldenFiles.PLAINTEXT);
    assertThat(
            node.http()
                .send(
                    "POST",
                    "/v1/transit/decrypt/k",
                    Json.write(Map.of("ciphertext", expected.ciphertext())))
                .body())
        .contains(Base64.getEncoder().encodeToString(GoldenFiles.PLAINTEXT.getBytes(UTF_8)));
    ByteArrayOutputStream plaintext = new ByteArrayOutputStream();
    try (InputStream file = Files.newInputStream(golden.encryptedFile())) {
      pawl.fileCipher("transit", "k").decrypt(file, plaintext, "");
    }
    assertThat(plaintext.toString(UTF_8)).isEqualTo(GoldenFiles.PLAINTEXT);
  }

  static TestNode nodeWithKekOf(GoldenFiles golden, Path directory) throws IOException {
    TestNode node = new TestNode(directory);
    node.engine = "mvstore";
    // Writing to the node's own file keeps its permissions private.
    Files.write(node.kek, Files.readAllBytes(golden.kek()));
    return node;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.hash.HashCode;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import io.pawl.secrets.server.state.token.Token;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Execution(ExecutionMode.CONCURRENT)
final class NodeStartTest {
  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void setUp() {
    node = new TestNode(directory);
  }

  @AfterEach
  void close() {
    node.close();
  }

  private void put(String name) {
    assertThat(node.http().put(name, name + "'s content").statusCode()).isEqualTo(204);
  }

  private void assertValue(String name) {
    assertThat(node.http().get("/v1/values/" + name).body()).isEqualTo(name + "'s content");
  }

  private Fault startFailure() {
    return catchThrowableOfType(Fault.class, node::launch);
  }

  private void assertSuspended(String damage) {
    node.launch();
    assertThat(node.http().notReadyReason())
        .contains("MEMBER_SUSPENDED", damage, "restore a backup");
    assertThat(node.http().get("/v1/values/a").statusCode()).isEqualTo(503);
    assertThat(node.http().get("/v1/sys/health").statusCode()).isEqualTo(501);
    assertThat(node.http().get("/v1/sys/health?uninitcode=299").statusCode()).isEqualTo(299);
  }

  @Test
  void a_node_recovers_from_a_crash() throws IOException {
    node.engine = "mvstore";
    node.start();
    put("a");
    TestDirectories.copy(node.memberDirectory(), directory.resolve("crashed"));
    node.stop();
    TestDirectories.copy(directory.resolve("crashed"), node.memberDirectory());

    node.start();

    assertValue("a");
  }

  @Test
  void a_failed_initialization_leaves_no_member_behind() throws IOException {
    node.launch();
    Path backup = Files.writeString(directory.resolve("backup"), "not a backup");

    try (PawlClient client = node.http().pawlClient()) {
      assertThatThrownBy(() -> client.cluster().init(backup, false))
          .hasMessageContaining("SNAPSHOT_MALFORMED");
    }

    assertThat(node.data.resolve("pawl.internal/created")).isEmptyDirectory();
  }

  @Test
  void a_node_whose_first_member_cannot_start_halts_and_resumes_after_a_restart()
      throws IOException {
    node.launch();
    try (ServerSocket occupant = new ServerSocket()) {
      occupant.bind(new InetSocketAddress(node.listen.getPort()));
      node.http().send("POST", "/v1/cluster?from=new", "");

      assertThat(node.awaitHalt().sentinel()).isEqualTo(LogError.ADDRESS_UNAVAILABLE);
    }

    node.launch();
    Deadline.await(() -> node.http().notReadyReason().isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"rocksdb, MANIFEST-*", "mvstore, rows.mv"})
  void a_corrupted_store_is_rebuilt_only_if_the_log_is_intact(String engine, String damaged)
      throws IOException {
    node.engine = engine;
    node.start();
    put("a");
    // Until then, a missing log can also mean that the first start was interrupted.
    node.awaitAccepted();
    node.stop();
    Path store = node.memberDirectory().resolve("store-" + engine);
    try (var files = Files.newDirectoryStream(store, damaged)) {
      TestDirectories.corrupt(files.iterator().next());
    }
    TestDirectories.copy(node.memberDirectory(), directory.resolve("damaged"));

    node.start();
    assertValue("a");
    node.stop();

    TestDirectories.copy(directory.resolve("damaged"), node.memberDirectory());
    TestDirectories.delete(node.memberDirectory().resolve("log"));
    Map<Path, HashCode> before = TestDirectories.hashes(store);
    assertSuspended("The Raft log is corrupt.");
    assertThat(TestDirectories.hashes(store)).isEqualTo(before);
  }

  @Test
  void a_corrupted_store_is_kept_if_the_snapshot_is_corrupted_too() throws IOException {
    node.engine = "mvstore";
    node.start();
    put("a");
    assertThat(node.http().send("POST", "/v1/snapshot", "").statusCode()).isEqualTo(200);
    node.stop();
    Path store = node.memberDirectory().resolve("store-mvstore");
    TestDirectories.corrupt(store.resolve("rows.mv"));
    for (Path file : TestDirectories.listRecursively(node.memberDirectory().resolve("log"))) {
      if (file.getFileName().toString().matches("snapshot\\.[0-9]+_[0-9]+")) {
        TestDirectories.corrupt(file);
      }
    }
    Map<Path, HashCode> before = TestDirectories.hashes(store);

    assertSuspended(LogError.SNAPSHOT_MALFORMED.description());

    assertThat(TestDirectories.hashes(store)).isEqualTo(before);
  }

  @Test
  void a_corrupted_snapshot_is_replaced_from_the_store() throws IOException {
    node.start();
    put("a");
    assertThat(node.http().send("POST", "/v1/snapshot", "").statusCode()).isEqualTo(200);
    node.stop();
    TestDirectories.corrupt(TestDirectories.largestFile(node.data, "snapshot\\.[0-9_]+"));

    node.launch();
    node.stop();

    node.engine = "mvstore"; // Reads the snapshot.
    node.start();
    assertValue("a");
  }

  @Test
  void a_token_planted_in_the_store_is_discarded_by_a_rebuild() throws IOException {
    node.engine = "mvstore";
    node.start();
    put("a");
    try (PawlClient pawl = node.http().pawlClient()) {
      String genuine = pawl.access().createToken("ops", true, Optional.empty()).token();
      node.stop();
      try (WriterRegistryStore store = node.openRawStore()) {
        store.commit(Map.of(tokenKey("pawl_evil"), store.get(tokenKey(genuine))));
      }

      node.start();

      assertThat(pawl.access().tokens()).hasSize(1);
    }
    assertValue("a");
  }

  @Test
  @Tag("faults")
  void a_denial_that_was_deleted_from_a_store_is_restored() throws IOException {
    TestHttpClient member = node.start().http();
    String[] token = {"X-Vault-Token", member.createToken("mallory").token()};
    assertThat(member.send("DELETE", "/v1/access/mallory", "").statusCode()).isEqualTo(200);
    String denied = member.send("GET", "/v1/values/a", "", token).body();
    assertThat(denied).contains("pawl deny");
    node.stop();
    try (WriterRegistryStore store = node.openRawStore()) {
      // The denial is among the rows with secret keys.
      Bytes secret = Bytes.utf8("!!secret|");
      List<Bytes> keys = new ArrayList<>();
      store.scan(secret, (key, row) -> key.startsWith(secret) && keys.add(key));
      assertThat(keys).isNotEmpty();
      keys.forEach(key -> store.commit(Map.of(key, Optional.empty())));
    }

    node.start();

    assertThat(member.send("GET", "/v1/values/a", "", token).body()).isEqualTo(denied);
  }

  private static Bytes tokenKey(String secret) {
    return Bytes.utf8("!token|").concat(Token.digestOf(secret));
  }

  @Test
  void a_node_can_switch_engines_and_switch_back() throws IOException {
    node.start();
    put("a");
    node.stop();
    node.engine = "mvstore";
    node.start();
    assertValue("a");
    // The old store would retain deleted values forever.
    assertThat(node.memberDirectory().resolve("store-rocksdb")).doesNotExist();
    put("b");
    node.stop();
    node.engine = "rocksdb";
    node.start();

    assertValue("a");
    assertValue("b");
  }

  @Test
  void a_snapshot_is_transferred_between_relative_data_directories() throws IOException {
    assertSnapshotIsTransferred("link/../data");
  }

  @ParameterizedTest
  @ValueSource(strings = {"data", "./data", "link/data"})
  @Tag("faults")
  void a_snapshot_is_transferred_however_the_path_is_spelled(String path) throws IOException {
    assertSnapshotIsTransferred(path);
  }

  private void assertSnapshotIsTransferred(String path) throws IOException {
    node.data = relative(directory, path);
    node.start();
    put("a");
    assertThat(node.http().send("POST", "/v1/snapshot", "").statusCode()).isEqualTo(200);

    Path home = Files.createDirectories(directory.resolve("second"));
    try (TestNode second = new TestNode(home)) {
      second.name = "n2";
      second.kek = node.kek;
      second.data = relative(home, path);
      second.join = List.of(node.httpAddress());
      second.launch();
      second.http().awaitReady();

      assertThat(TestDirectories.listRecursively(second.memberDirectory()))
          .anyMatch(file -> file.getFileName().toString().matches("snapshot\\.[0-9]+_[0-9]+"));
    }
  }

  /** Returns {@code home/path} relative to the working directory. "link" is a symbolic link. */
  private static Path relative(Path home, String path) throws IOException {
    Files.createSymbolicLink(home.resolve("link"), Files.createDirectories(home.resolve("a/b")));
    return Path.of("").toRealPath().relativize(home.toRealPath()).resolve(path);
  }

  @Test
  void a_data_directory_cannot_be_used_by_a_second_node_or_under_another_name() throws IOException {
    node.start();
    try (TestNode second = new TestNode(Files.createDirectories(directory.resolve("second")))) {
      second.data = node.data;
      assertThat(catchThrowableOfType(Fault.class, second::launch).sentinel())
          .isEqualTo(StoreError.STORE_LOCKED);
    }
    node.stop();
    node.name = "n2";
    assertThat(startFailure().sentinel()).isEqualTo(LogError.STATE_MISMATCH);
  }
}

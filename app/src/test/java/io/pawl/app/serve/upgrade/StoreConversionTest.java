// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.HashCode;
import io.pawl.app.harness.GoldenFiles;
import io.pawl.app.harness.TestNode;
import io.pawl.app.infra.CopyMarker;
import io.pawl.app.replica.FileDamage;
import io.pawl.app.replica.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts a node on a data directory of Pawl 1.1.0, whose store is not encrypted. */
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class StoreConversionTest {
  private static final GoldenFiles GOLDEN = GoldenFiles.of(2);

  /** The custom metadata of a value. */
  private static final String METADATA = "billing";

  @TempDir Path directory;
  private TestNode node;
  private Path store;

  @BeforeEach
  void install() throws IOException {
    node = new TestNode(directory);
    node.engine = "mvstore";
    Files.write(node.kek, Files.readAllBytes(GOLDEN.kek()));
    TestDirectories.copy(GOLDEN.data(), node.data);
    store = node.memberDirectory().resolve("store-mvstore");

    // The directory must not count as a copy.
    Path marker =
        node.data.resolve("pawl.internal/created").resolve(node.memberDirectory().getFileName());
    String fingerprint = new CopyMarker(marker).fingerprint();
    node.editManifest(json -> json.replaceFirst("\\d+ at [^\"]+", fingerprint));
    assertThat(TestDirectories.filesContaining(METADATA, node.data)).isNotEmpty();
  }

  @AfterEach
  void close() {
    node.close();
  }

  private void assertConverts() throws IOException {
    node.start().awaitSettled();
    assertThat(node.http().get("/v1/secret/metadata/app/db").body()).contains(METADATA);
    assertThat(node.http().status().clusterVersion()).contains(2);
    node.stop();
    assertThat(TestDirectories.filesContaining(METADATA, node.data)).isEmpty();
  }

  @Test
  void the_store_is_encrypted_and_no_plaintext_row_remains() throws IOException {
    assertConverts();
  }

  @Test
  void a_conversion_resumes_after_a_kill_that_left_no_new_store() throws IOException {
    Files.move(store, store.resolveSibling("corrupt-store"));

    assertConverts();
  }

  @Test
  void a_conversion_resumes_after_a_kill_that_left_an_unfinished_store() throws IOException {
    Files.move(store, store.resolveSibling("corrupt-store"));
    Files.writeString(Files.createDirectory(store).resolve("rows.mv"), "unfinished");

    assertConverts();
  }

  @Test
  void a_wrong_kek_moves_and_deletes_nothing_even_after_a_crash() throws IOException {
    Path kek = node.kek;
    node.kek = TestNode.newKek(directory.resolve("wrong"));
    assertThatThrownBy(node::launch).hasMessageStartingWith("KEK_MISMATCH");
    assertThat(store.resolveSibling("corrupt-store")).doesNotExist();

    Files.delete(store.resolve("pawl.closed"));
    Map<Path, HashCode> files = TestDirectories.hashes(node.data);
    assertThatThrownBy(node::launch).hasMessageStartingWith("KEK_MISMATCH");
    assertThat(TestDirectories.hashes(node.data)).isEqualTo(files);

    node.kek = kek;
    assertConverts();
  }

  /** Only the old store shows that the entry is not a torn write. */
  @Test
  void a_damaged_last_entry_stops_the_conversion() throws IOException {
    Path segment = TestDirectories.largestFile(node.data, "log_inprogress_.*");
    TestDirectories.corrupt(segment, FileDamage.usedLength(segment) - 10);

    assertThatThrownBy(node::launch).hasMessageContaining("STORE_NOT_CONVERTIBLE");

    assertThat(TestDirectories.filesContaining(METADATA, store)).isNotEmpty();
  }

  /** Near the end of the log, the damage looks like a torn write. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_recovery_does_not_drop_the_writes_that_only_the_old_store_has(boolean isSegmentClosed)
      throws IOException {
    Path segment = TestDirectories.largestFile(node.data, "log_inprogress_.*");
    TestDirectories.corrupt(segment, FileDamage.usedLength(segment) / 2);
    if (isSegmentClosed) {
      Files.move(segment, segment.resolveSibling("log_0-999"));
    }
    Files.copy(
        GOLDEN.data().resolve("pawl.internal/node"),
        node.data.resolve("pawl.internal/node"),
        StandardCopyOption.REPLACE_EXISTING); // A copy is suspended before its store is opened.
    node.launch();

    assertThat(node.http().send("POST", "/v1/cluster?from=data&force=true", "").body())
        .contains("STORE_NOT_CONVERTIBLE");
  }
}

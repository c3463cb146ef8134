// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import com.google.common.hash.HashCode;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.internal.replica.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The secret store of Pawl 5.1 wrote files in the same formats as an application did. Whatever is
/// given such a file refuses it, leaves it as it is, and says to keep it.
final class SecretStoreFilesTest {
  private static final Path GOLDEN = Path.of("src/test/golden/secret-store");

  /// Part of the remedy for both errors, `CLUSTER_TOO_OLD` and `TABLE_UNKNOWN`.
  private static final String ADVICE = "Keep the data";

  @TempDir Path home;
  private Map<Path, HashCode> contents = Map.of();
  private List<Path> entries = List.of();

  @BeforeEach
  void copyTheFiles() throws IOException {
    TestDirectories.copy(GOLDEN, store());
    Files.setPosixFilePermissions(kek(), PosixFilePermissions.fromString("rw-------"));
    contents = TestDirectories.hashes(store());
    entries = TestDirectories.listRecursively(store());
  }

  @AfterEach
  void assertThatTheFilesAreUntouched() throws IOException {
    assertThat(TestDirectories.hashes(store())).isEqualTo(contents);
    assertThat(TestDirectories.listRecursively(store()))
        .containsExactlyInAnyOrderElementsOf(entries);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "backup check STORE/backup",
        "backup list STORE/backup",
        "backup export STORE/backup",
        "backup export STORE/backup notes",
        "inspect STORE/data",
        "check-nonces STORE/data",
        "database restore STORE/backup --node=n1 --store=mvstore --data=HOME/new",
        "database create --node=n1 --store=mvstore --data=STORE/data"
      })
  void a_command_refuses_them(String command) {
    String[] arguments =
        Splitter.on(' ')
            .splitToStream(command + " --kek=STORE/test-kek")
            .map(word -> word.replace("STORE", "HOME/store").replace("HOME", home.toString()))
            .toArray(String[]::new);

    Output output = Output.of(arguments);

    assertThat(output.code()).as("%s", output).isEqualTo(11);
    assertThat(output.out() + output.err()).contains(ADVICE);
  }

  @Test
  void a_node_refuses_the_directory() {
    NodeBuilder node = nodeIn(store().resolve("data"));

    for (ThrowingCallable use :
        List.<ThrowingCallable>of(node::start, node::create, node::recover, node::forceRecovery)) {
      assertThatThrownBy(use).hasMessageContainingAll("CLUSTER_TOO_OLD", ADVICE);
    }
  }

  @Test
  void a_node_refuses_the_backup_and_is_left_without_a_database() {
    NodeBuilder node = nodeIn(home.resolve("new"));

    assertThatThrownBy(() -> node.restore(store().resolve("backup")))
        .hasMessageContainingAll("TABLE_UNKNOWN", ADVICE);

    assertThatThrownBy(node::start).hasMessageContaining("NOT_INITIALIZED");
  }

  private NodeBuilder nodeIn(Path data) {
    return Node.builder().name("n1").data(data).store("mvstore").kek(KekSource.file(kek()));
  }

  private Path store() {
    return home.resolve("store");
  }

  private Path kek() {
    return store().resolve("test-kek");
  }
}

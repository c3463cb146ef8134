// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.HashCode;
import io.pawl.core.internal.node.directory.CopyMarker;
import io.pawl.core.internal.replica.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// What becomes of a data directory of Pawl 5. [GoldenCoreFilesTest] restores its backup.
@Execution(ExecutionMode.CONCURRENT)
@SuppressWarnings("NullAway.Init")
final class EarlierReleaseTest {
  @TempDir Path home;

  private GoldenCoreFiles old;

  /// Edits the manifest, so that the copy passes for the original directory.
  @BeforeEach
  void installFiles() throws IOException {
    old = GoldenCoreFiles.of(6).copyTo(home);
    Path marker = old.data().resolve("pawl.internal/created").resolve(old.manifestField("id"));
    String recorded = old.manifestField("fingerprint");
    String actual = new CopyMarker(marker).fingerprint();
    Forgeries.editManifest(old.data(), json -> json.replace(recorded, actual));
  }

  @Test
  void the_data_directory_is_refused_and_left_untouched() throws IOException {
    assertRefusedAndUntouched();
  }

  @Test
  void the_same_holds_with_a_damaged_version_file() throws IOException {
    Files.writeString(versionFile(), "?");

    assertRefusedAndUntouched();
  }

  @Test
  void the_same_holds_without_a_version_file() throws IOException {
    Files.delete(versionFile());

    assertRefusedAndUntouched();
  }

  private void assertRefusedAndUntouched() throws IOException {
    NodeBuilder builder = old.nodeIn(old.data());
    Map<Path, FileTime> times = modificationTimes(old.data());
    Map<Path, HashCode> hashes = TestDirectories.hashes(old.data());

    for (Runnable use :
        List.<Runnable>of(builder::start, builder::recover, builder::forceRecovery)) {
      assertThatThrownBy(use::run)
          .hasMessageStartingWith("CLUSTER_TOO_OLD")
          .hasMessageContainingAll("run Pawl 5.1 on it", "`Node.backUp`", "`NodeBuilder.restore`");
    }

    assertThat(modificationTimes(old.data())).isEqualTo(times);
    assertThat(TestDirectories.hashes(old.data())).isEqualTo(hashes);
  }

  /// Reveals a file that was rewritten with the same content, or created and deleted again.
  private static Map<Path, FileTime> modificationTimes(Path directory) throws IOException {
    Map<Path, FileTime> times = new HashMap<>();
    for (Path path : TestDirectories.listRecursively(directory)) {
      times.put(path, Files.getLastModifiedTime(path));
    }
    return times;
  }

  private Path versionFile() {
    return old.data().resolve("pawl.internal/version");
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.check;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Streams;
import io.pawl.app.cli.offline.NonceReport;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Checks the files in members' data directories.
public final class DataFiles {
  private static final String MEMBER = "n\\d-\\p{XDigit}+";
  private static final String GROUP = MEMBER + "/log/[-\\p{XDigit}]+";

  /// The files of a member at rest. Any other is temporary, and must go away by itself.
  private static final Pattern PERMANENT =
      Pattern.compile(
          String.join(
              "|",
              "pawl\\.internal/(node|version|lock|published|created/" + MEMBER + ")",
              MEMBER + "/store-\\w+/current",
              GROUP + "/discarded/\\d+-log_.*\\.gz",
              GROUP + "/in_use\\.lock",
              GROUP
                  + "/current/(raft-meta|raft-meta\\.(conf|bootstrap)|sync-mark|log_\\d+-\\d+|log_inprogress_\\d+)",
              GROUP + "/sm/snapshot\\.\\d+_\\d+(\\.md5)?"));

  private DataFiles() {}

  /// Waits until a running member has no temporary files.
  public static void awaitNoLeftovers(Path data) {
    Deadline.await(
        () -> "these files are deleted from %s: %s".formatted(data, leftovers(data)),
        () -> leftovers(data).isEmpty());
  }

  private static List<Path> leftovers(Path data) {
    return list(data).stream()
        .filter(file -> !isInCurrentGeneration(file))
        .map(data::relativize)
        .filter(file -> !PERMANENT.matcher(file.toString()).matches())
        .toList();
  }

  private static boolean isInCurrentGeneration(Path file) {
    Path directory = requireNonNull(file.getParent());
    try {
      return directory.endsWith(Files.readString(directory.resolveSibling("current")));
    } catch (IOException notInAStore) {
      return false;
    }
  }

  /// Lists the files under a directory, and tolerates that a running member deletes some.
  public static List<Path> list(Path directory) {
    return Streams.stream(
            com.google.common.io.Files.fileTraverser().breadthFirst(directory.toFile()))
        .filter(File::isFile)
        .map(File::toPath)
        .toList();
  }

  /// Asserts that the logs of stopped members pass `check-nonces`, which decrypts them.
  public static void assertAuthenticLogs(List<Path> paths, Path kek) {
    NonceReport report = NonceReport.of(paths, new KekLocation.InFile(kek));
    // The last entry may have triggered a compaction, which leaves no command to check.
    assertThat(report.problems())
        .as("%s", report)
        .allMatch(problem -> problem.detail().startsWith("Nothing in"));
  }

  /// Asserts that a file, or the files under a directory, contain none of the clients' values.
  public static void assertNoPlaintext(Path path) throws IOException {
    assertThat(TestDirectories.filesContaining(Workload.SECRET, path))
        .as("Files with plaintext")
        .isEmpty();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;
import static org.junit.jupiter.api.condition.OS.MAC;

import com.google.common.collect.Lists;
import com.google.common.io.MoreFiles;
import io.pawl.core.harness.Jvm;
import io.pawl.core.internal.replica.Programs;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

/// Runs a node in a process of its own, because a JVM cannot change its umask.
@Tag("faults")
@EnabledOnOs({LINUX, MAC})
final class UmaskTest {
  @Test
  void data_and_backups_are_private_whatever_the_umask(@TempDir Path home) throws IOException {
    List<Object> command = Lists.newArrayList("sh", "-c", "umask 0 && exec \"$@\"", "sh");
    command.addAll(Jvm.command(Application.class, List.of()));
    command.add(home);

    Programs.run(command.toArray());

    assertThat(List.of(home.resolve("data"), home.resolve("backups")))
        .allSatisfy(directory -> assertThat(modeOf(directory)).isEqualTo("rwx------"));
    assertThat(MoreFiles.listFiles(home.resolve("data")))
        .isNotEmpty()
        .allSatisfy(directory -> assertThat(modeOf(directory)).isEqualTo("rwx------"));
    assertThat(MoreFiles.listFiles(home.resolve("backups")))
        .isNotEmpty()
        .allSatisfy(backup -> assertThat(modeOf(backup)).isEqualTo("rw-------"));
    assertThat(modeOf(home.resolve("manual.backup"))).isEqualTo("rw-------");
  }

  private static String modeOf(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  /// Creates a database, and takes a manual and a scheduled backup.
  static final class Application {
    private Application() {}

    public static void main(String[] arguments) {
      Path home = Path.of(arguments[0]);
      NodeBuilder builder =
          Node.builder()
              .data(home.resolve("data"))
              .kek(KekSource.generate(home.resolve("kek")))
              .store("mvstore")
              .backups(home.resolve("backups"), Duration.ofHours(1), /* keep= */ 1);
      builder.create();
      try (Node node = builder.start()) {
        node.backUp(home.resolve("manual.backup"));
        Deadline.await(() -> node.metrics().lastBackup().isPresent());
      }
    }
  }
}

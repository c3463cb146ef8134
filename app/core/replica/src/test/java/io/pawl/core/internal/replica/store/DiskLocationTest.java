// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static io.pawl.core.internal.replica.TestStates.KEK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.testkit.InMemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The directories of a store's generations.
final class DiskLocationTest {
  /// Leaves a file in each directory that it opens.
  private static final Engine ENGINE =
      new Engine() {
        @Override
        public String name() {
          return "touch";
        }

        @Override
        public WriterRegistryStore open(Path directory) {
          directory.resolve("data").toFile().mkdir();
          return new InMemoryStore();
        }
      };

  @TempDir Path home;

  private final DiskLocation location = new DiskLocation(ENGINE, () -> home);

  private void addGeneration() {
    location.createNext().close();
    location.switchToNext();
  }

  private List<String> names() throws IOException {
    return MoreFiles.listFiles(home).stream().map(it -> home.relativize(it).toString()).toList();
  }

  @Test
  void a_generation_counts_only_once_it_is_named_and_only_generations_are_deleted()
      throws IOException {
    Files.createFile(home.resolve("notes"));
    location.createNext().close();
    assertThat(location.currentDirectory()).isEmpty();

    location.switchToNext();
    addGeneration();
    location.createNext().close();
    location.deleteOthers();
    assertThat(location.currentDirectory()).contains(home.resolve("2"));
    assertThat(names()).containsExactlyInAnyOrder("2", "current", "notes");

    location.deleteAll();
    assertThat(names()).containsExactly("notes");
  }

  @Test
  void an_open_generation_outlasts_the_file_that_names_it() throws IOException {
    addGeneration();
    Files.delete(home.resolve("current"));

    location.deleteOthers();
    addGeneration();

    assertThat(names()).containsExactlyInAnyOrder("1", "2", "current");
  }

  @Test
  void a_generation_without_a_name_is_corruption_and_is_kept() throws IOException {
    addGeneration();
    Files.delete(home.resolve("current"));

    assertThatThrownBy(() -> TestStates.open(location, KEK))
        .hasMessageStartingWith("STORE_CORRUPTED");
    assertThat(names()).containsExactly("1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "2", "../1", "1\0"})
  void a_damaged_name_is_corruption_and_deletes_nothing(String content) throws IOException {
    addGeneration();
    Files.writeString(home.resolve("current"), content);

    assertThatThrownBy(() -> TestStates.open(location, KEK))
        .hasMessageStartingWith("STORE_CORRUPTED");

    assertThat(names()).containsExactlyInAnyOrder("1", "current");
  }

  /// Otherwise, a power cut could keep the deletion of the old generation, and lose the switch.
  @Test
  void each_step_of_replacing_a_generation_is_durable() throws Throwable {
    addGeneration();

    assertThat(Syncs.during(home, () -> location.createNext().close())).containsExactly(home);
    assertThat(Syncs.during(home, location::switchToNext))
        .containsExactly(home.resolve("current.pawl-tmp"), home);
    assertThat(Syncs.during(home, location::deleteOthers)).containsExactly(home, home);
  }
}

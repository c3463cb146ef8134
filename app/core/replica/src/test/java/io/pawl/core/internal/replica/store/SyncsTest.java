// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.TestStates;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Observes the files that a replica syncs itself, through the JDK's flight recorder. */
final class SyncsTest {
  @TempDir Path home;

  @Test
  void a_snapshot_is_durable_once_it_is_written() throws Throwable {
    StoreApplier applier = TestStates.bootstrap(TestStates.newStore());
    Path snapshot = home.resolve("snapshot");

    assertThat(syncsOf(() -> applier.writeSnapshot(snapshot))).containsExactly(snapshot);
  }

  /** Otherwise, a power loss could keep the deletion of the original, and lose the renames. */
  @Test
  void each_step_of_replacing_a_store_is_durable() throws Throwable {
    StoreDirectory store = new StoreDirectory(Files.createDirectory(home.resolve("store")));

    assertThat(syncsOf(store::createCopy)).containsExactly(home);
    assertThat(syncsOf(store::replace)).containsExactly(home, home);
    assertThat(syncsOf(store::deleteLeftovers)).containsExactly(home);
  }

  private List<Path> syncsOf(Executable action) throws Throwable {
    Path dump = home.resolve("syncs.jfr");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
      recording.start();
      action.execute();
      recording.dump(dump);
    }
    return RecordingFile.readAllEvents(dump).stream()
        .filter(event -> event.hasField("path") && event.getString("path") != null)
        .map(event -> Path.of(event.getString("path")))
        .filter(path -> path.startsWith(home))
        .toList();
  }
}

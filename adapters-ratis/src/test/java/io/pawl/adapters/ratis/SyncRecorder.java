// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

/// Observes which files and directories this JVM syncs, through the JDK's flight recorder.
final class SyncRecorder implements AutoCloseable {
  private final Recording recording = new Recording();
  private final Path directory;

  /// Starts to record the syncs under a directory.
  SyncRecorder(Path directory) {
    this.directory = directory;
    recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
    recording.start();
  }

  /// Stops recording, and returns the files and directories that were synced, in order.
  List<Path> stop() throws IOException {
    recording.stop();
    Path dump = directory.resolve("syncs.jfr");
    recording.dump(dump);
    return RecordingFile.readAllEvents(dump).stream()
        .filter(event -> event.hasField("path") && event.getString("path") != null)
        .sorted(Comparator.comparing(RecordedEvent::getEndTime))
        .map(event -> Path.of(event.getString("path")))
        .filter(path -> path.startsWith(directory))
        .toList();
  }

  @Override
  public void close() {
    recording.close();
  }
}

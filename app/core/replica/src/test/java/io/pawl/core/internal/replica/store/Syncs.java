// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import java.nio.file.Path;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.function.Executable;

/// Observes the files that a replica syncs itself, through the JDK's flight recorder.
public final class Syncs {
  private Syncs() {}

  /// Returns the paths within a directory that an action syncs, in order.
  public static List<Path> during(Path directory, Executable action) throws Throwable {
    Path dump = directory.resolve("syncs.jfr");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
      recording.start();
      action.execute();
      recording.dump(dump);
    }
    return RecordingFile.readAllEvents(dump).stream()
        .filter(event -> event.hasField("path") && event.getString("path") != null)
        .map(event -> Path.of(event.getString("path")))
        .filter(path -> path.startsWith(directory))
        .toList();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/// Stores a failure's [Picture] in a file that is named after the running test. Shrinking fails
/// many times, and each failure replaces the picture of the one before.
final class PictureFile {
  private static final Path DIRECTORY = Path.of("target", "pawl-simulation");
  private static final List<String> FRAMEWORKS = List.of("org.junit.", "org.testng.", "net.jqwik.");
  private static final List<String> JDK = List.of("java.", "jdk.", "sun.");

  private PictureFile() {}

  /// Returns a sentence that says where the picture is. It never throws, which would hide the
  /// failure.
  static String write(Supplier<Picture> picture) {
    Path file = DIRECTORY.resolve(nameOfTest() + ".svg").toAbsolutePath();
    try {
      Files.createDirectories(DIRECTORY);
      // Unlike writeString, this accepts the unpaired surrogates that jqwik may generate.
      Files.write(file, picture.get().toSvg().getBytes(UTF_8));
      return "Picture of this test's latest failure: " + file.toUri();
    } catch (IOException | RuntimeException e) {
      return "Cannot write a picture of this failure to %s: %s".formatted(file, e);
    }
  }

  /// The test is the method that a framework has called, or else the thread's outermost one.
  private static String nameOfTest() {
    StackWalker.StackFrame test =
        StackWalker.getInstance()
            .walk(frames ->
                frames
                    .takeWhile(frame -> !isIn(FRAMEWORKS, frame))
                    .filter(frame -> !isIn(JDK, frame))
                    .reduce((_, outer) -> outer))
            .orElseThrow();
    return (test.getClassName() + "." + test.getMethodName()).replaceAll("[^\\w.]", "_");
  }

  private static boolean isIn(List<String> packages, StackWalker.StackFrame frame) {
    return packages.stream().anyMatch(frame.getClassName()::startsWith);
  }
}

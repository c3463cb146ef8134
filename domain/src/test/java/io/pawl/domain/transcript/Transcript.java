// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.transcript;

import static com.google.common.base.Preconditions.checkState;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Stream;

/// A dialogue in a text file, which runs as a test. Blank lines and comments are ignored.
///
/// ```
/// # A comment.
/// > a command
/// its expected response, in zero or more lines
/// ```
public record Transcript(Path file) {
  private static final String PROMPT = "> ";

  /// Returns one transcript for each file in a directory.
  public static List<Transcript> allIn(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().map(Transcript::new).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The commands, without their prompts.
  public List<String> commands() {
    return readLines().stream()
        .filter(Transcript::isCommand)
        .map(line -> line.substring(PROMPT.length()))
        .toList();
  }

  /// Runs the commands in order.
  ///
  /// @param system takes a command, and returns the lines of its response
  /// @throws AssertionError at the first response that differs from the expected one
  public void check(Function<String, List<String>> system) {
    List<String> lines = readLines();
    checkState(lines.stream().anyMatch(Transcript::isCommand), "%s has no commands.", file);

    int linesRead = 0;
    while (linesRead < lines.size()) {
      String line = lines.get(linesRead++);
      checkState(!isResponse(line), "Line %s of %s does not follow a command.", linesRead, file);
      if (isCommand(line)) {
        List<String> expected =
            lines.stream().skip(linesRead).takeWhile(Transcript::isResponse).toList();
        List<String> actual = system.apply(line.substring(PROMPT.length()));
        if (!actual.equals(expected)) {
          throw new AssertionError(diff(lines.subList(0, linesRead), expected, actual));
        }
        linesRead += expected.size();
      }
    }
  }

  private String diff(List<String> context, List<String> expected, List<String> actual) {
    StringJoiner diff = new StringJoiner("\n");
    diff.add("%s differs after line %s (- expected, + actual):".formatted(file, context.size()));
    context.forEach(line -> diff.add("  " + line));
    expected.forEach(line -> diff.add("- " + line));
    actual.forEach(line -> diff.add("+ " + line));
    return diff.toString();
  }

  private List<String> readLines() {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isCommand(String line) {
    return line.startsWith(PROMPT);
  }

  private static boolean isResponse(String line) {
    return !line.isBlank() && !line.startsWith("#") && !isCommand(line);
  }

  @Override
  public String toString() {
    return file.getFileName().toString();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Keeps the names of commands and Java methods out of the library's messages, except where they are
 * worded for their reader. It reads the sources, because the architecture rules do not see
 * messages.
 */
final class MessageWordingTest {
  private static final Path ROOT = Path.of("..", "..", "..");
  private static final Pattern CORE_SOURCE =
      Pattern.compile("(domain|ports|adapters-\\w+|app/core)/(\\w+/)?src/main/java/.+\\.java");

  /** A comment, a text block, a string or a character. */
  private static final Pattern PROSE =
      Pattern.compile(
          "//[^\n]*|/\\*.*?\\*/|\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"|'\\\\?.'",
          Pattern.DOTALL);

  private static final List<Source> SOURCES = new ArrayList<>();

  private record Source(String path, String text) {

    /** Omits literals without a space, such as an argument for another program. */
    Stream<String> commentsAndMessages() {
      return PROSE.matcher(text).results().map(MatchResult::group).filter(it -> it.contains(" "));
    }

    Stream<String> messages() {
      return commentsAndMessages().filter(it -> it.startsWith("\""));
    }
  }

  @BeforeAll
  static void readSources() throws IOException {
    try (Stream<Path> files =
        Files.find(ROOT, Integer.MAX_VALUE, (file, unused) -> isCoreSource(file))) {
      for (Path file : files.toList()) {
        SOURCES.add(new Source(pathOf(file), Files.readString(file)));
      }
    }
    assertThat(SOURCES)
        .extracting(source -> source.path().substring(0, source.path().indexOf("/src/")))
        .contains("domain", "ports", "ports/support", "adapters-ratis", "app/core/node");
  }

  /** Any other text can reach a user for whom the command is the wrong one. */
  @Test
  void only_the_wording_names_a_command_or_an_option() {
    assertThat(
            find(
                "`pawl\\b|\\bpawl [a-z]+|(?<![\\w-])--[a-z][a-z-]*",
                Source::commentsAndMessages,
                "/JavaWording.java"))
        .isEmpty();
  }

  /** The {@code pawl} command shows the messages of every other module to operators. */
  @Test
  void only_the_api_names_a_java_method() {
    assertThat(
            find(
                "`[A-Z]\\w+\\.[a-z]\\w*",
                Source::messages,
                "app/core/api/",
                "app/core/simulation/"))
        .isEmpty();
  }

  /** Returns each match with its file, except in the files whose path contains an exemption. */
  private static List<String> find(
      String regex, Function<Source, Stream<String>> parts, String... exemptions) {
    Pattern pattern = Pattern.compile(regex);
    return SOURCES.stream()
        .filter(source -> Stream.of(exemptions).noneMatch(source.path()::contains))
        .flatMap(
            source ->
                parts
                    .apply(source)
                    .flatMap(part -> pattern.matcher(part).results())
                    .map(match -> source.path() + ": " + match.group()))
        .toList();
  }

  private static boolean isCoreSource(Path file) {
    return CORE_SOURCE.matcher(pathOf(file)).matches();
  }

  private static String pathOf(Path file) {
    return ROOT.relativize(file).toString();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.markdown;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A Markdown page.
///
/// @param path the path from the root of the repository
public record Page(Path path, String text) {
  public static final Path ROOT =
      Stream.iterate(Path.of("").toAbsolutePath(), Path::getParent)
          .filter(directory -> Files.exists(directory.resolve("docs/README.md")))
          .findFirst()
          .orElseThrow();

  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^ *```([^\n]*)\n(.*?)^ *```$(?:\\s*```output\n(.*?)^ *```$)?");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");
  private static final Pattern LINK = Pattern.compile("]\\((?!\\w+:)([^)\\s]+)\\)");
  private static final Pattern LISTING = Pattern.compile("(?s)/// ```\\w*\\n(.*?)\\n */// ```");

  /// A fenced code block, with the `output` block that follows it, if any.
  public record Block(String language, String code, String output) {
    public boolean isRunnable() {
      return language.equals("sh") && !code.startsWith("# Not tested: ");
    }
  }

  public static Page read(Path path) {
    try {
      return new Page(path, Files.readString(ROOT.resolve(path)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the READMEs and every page in `docs/`.
  public static List<Page> all() throws IOException {
    try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      return Stream.concat(Stream.of("README.md", "app/README.md").map(ROOT::resolve), docs)
          .filter(file -> file.toString().endsWith(".md"))
          .map(file -> read(ROOT.relativize(file)))
          .toList();
    }
  }

  public String title() {
    return inProse(HEADING).findFirst().orElseThrow();
  }

  public Page section(String heading) {
    int start = text.indexOf("\n## " + heading + "\n");
    checkArgument(start >= 0, "%s has no section '%s'", path, heading);
    int end = text.indexOf("\n## ", start + 1);
    return new Page(path, text.substring(start, end < 0 ? text.length() : end));
  }

  public List<Block> blocks() {
    return BLOCK
        .matcher(text)
        .results()
        .map(it ->
            new Block(it.group(1), unindent(it.group(2)), requireNonNullElse(it.group(3), "")))
        .toList();
  }

  /// Returns the commands of the one shell block that contains the excerpt.
  public String commandsWith(String excerpt) {
    List<String> matches =
        blocks().stream()
            .filter(block -> block.language().startsWith("sh"))
            .map(Block::code)
            .filter(code -> code.contains(excerpt))
            .toList();
    assertThat(matches).as("the blocks of %s that contain '%s'", path, excerpt).hasSize(1);
    return matches.get(0);
  }

  private static String unindent(String code) {
    return code.stripTrailing().stripIndent() + "\n";
  }

  /// Returns the anchors that GitHub generates for the headings.
  public List<String> anchors() {
    return inProse(HEADING)
        .map(title -> title.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-'))
        .toList();
  }

  /// Returns the targets of the relative links and images.
  public List<Link> links() {
    return inProse(LINK)
        .map(target -> target.split("#", 2))
        .map(parts ->
            new Link(
                parts[0].isEmpty() ? path : path.resolveSibling(parts[0]).normalize(),
                parts.length == 2 ? parts[1] : ""))
        .toList();
  }

  /// Returns the code blocks in the Javadoc of the classes that this page links to.
  public List<String> linkedListings() {
    return links().stream()
        .filter(link -> link.target().toString().endsWith(".java"))
        .flatMap(link -> LISTING.matcher(read(link.target()).text()).results())
        .map(listing ->
            listing
                .group(1)
                .replaceAll("(?m)^ */// ?", "")
                .replaceAll("(?m),? see [A-Z]\\w+$", "")
                .replaceAll("(?m) +$", ""))
        .toList();
  }

  /// A file or directory, as a path from the root of the repository, and an optional anchor.
  public record Link(Path target, String anchor) {}

  private Stream<String> inProse(Pattern pattern) {
    return pattern.matcher(BLOCK.matcher(text).replaceAll("")).results().map(it -> it.group(1));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.docs;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import com.google.common.graph.Traverser;
import io.pawl.domain.markdown.Page;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Checks the documentation's links, and that no command in a guide escapes testing.
final class DocumentationTest {
  private static final Pattern SOURCE =
      Pattern.compile("\\.ci/run|\\w.*\\.(java|xml|ya?ml|properties)");
  private static final Pattern DOCS_PATH = Pattern.compile("(?<![\\w/])docs/[\\w./-]*\\w");

  /// The languages of code blocks that hold no commands.
  private static final Set<String> LISTINGS =
      Set.of("java", "json", "kotlin", "properties", "services", "text", "xml", "yaml");

  private static Map<Path, Page> pages;
  private static List<Page> sources;

  @BeforeAll
  static void read() throws IOException {
    pages = Maps.uniqueIndex(Page.all(), Page::path);
    sources =
        Streams.stream(
                Traverser.forTree(DocumentationTest::children).breadthFirst(Page.ROOT.toFile()))
            .map(file -> Page.ROOT.relativize(file.toPath()))
            .filter(file -> SOURCE.matcher(file.toString()).matches())
            .map(Page::read)
            .toList();
  }

  /// Skips build output, which other tests are changing, and Git's files.
  private static List<File> children(File file) {
    File[] children = file.listFiles((directory, name) -> !name.matches("target|\\.git"));
    return children == null ? List.of() : List.of(children);
  }

  @Test
  void every_link_and_anchor_resolves() {
    List<String> broken = new ArrayList<>();
    for (Page page : pages.values()) {
      page.links().stream()
          .filter(link -> !resolves(link))
          .forEach(link -> broken.add(page.path() + ": " + link));
    }

    assertThat(broken).isEmpty();
  }

  private static boolean resolves(Page.Link link) {
    return Files.exists(Page.ROOT.resolve(link.target()))
        && (link.anchor().isEmpty() || Page.read(link.target()).anchors().contains(link.anchor()));
  }

  @Test
  void every_docs_path_in_a_source_file_exists() {
    assertThat(sources)
        .flatMap(it -> DOCS_PATH.matcher(it.text()).results().map(MatchResult::group).toList())
        .isNotEmpty()
        .allSatisfy(path -> assertThat(Page.ROOT.resolve(path)).exists());
  }

  @Test
  void every_page_is_reachable_from_the_index() {
    Set<Path> reachable =
        ImmutableSet.copyOf(
            Traverser.forGraph(DocumentationTest::linkedPages)
                .breadthFirst(List.of(Path.of("README.md"), Path.of("docs/README.md"))));

    assertThat(pages.keySet()).isSubsetOf(reachable);
  }

  /// A link to a directory leads to the pages in it.
  private static List<Path> linkedPages(Path from) {
    List<Path> targets = Page.read(from).links().stream().map(Page.Link::target).toList();
    return pages.keySet().stream()
        .filter(page -> targets.contains(page) || targets.contains(page.resolveSibling("")))
        .toList();
  }

  @Test
  void the_adr_index_lists_every_record_by_its_title() {
    List<String> entries =
        adrs().stream()
            .map(adr -> "[%s](%s)".formatted(adr.title(), adr.path().getFileName()))
            .toList();

    assertThat(entries).isNotEmpty();
    assertThat(Page.read(Path.of("docs/design/adr/README.md")).text()).contains(entries);
  }

  @Test
  void every_adr_states_its_status_below_its_title() {
    assertThat(adrs())
        .allSatisfy(adr ->
            assertThat(adr.text()).containsPattern("\\A# .*\n\nStatus: (Proposed|Accepted)\n"));
  }

  private static List<Page> adrs() {
    return pages.values().stream()
        .filter(page -> page.path().toString().matches("docs/design/adr/\\d.*"))
        .toList();
  }

  @Test
  void the_code_in_the_readme_is_quoted_from_tested_sources() {
    CharMatcher space = CharMatcher.whitespace();
    String quoted = sourcesMatching(".*/(Visits|NotebookTest)\\.java");

    assertThat(Page.read(Path.of("README.md")).blocks())
        .filteredOn(block -> block.language().equals("java"))
        .isNotEmpty()
        .allSatisfy(
            block -> assertThat(space.removeFrom(quoted)).contains(space.removeFrom(block.code())));
  }

  @Test
  void every_code_block_in_a_guide_is_run_or_says_why_not() {
    String tests = sourcesMatching(".*Test\\.java");
    String ci = sourcesMatching("\\.ci/run");
    List<String> untested = new ArrayList<>();
    for (Page page : guides()) {
      for (Page.Block block : page.blocks()) {
        boolean covered =
            switch (block.language()) {
              case "sh" -> !block.isRunnable() || tests.contains(page.path() + "\"");
              case "sh ci" -> ci.contains(page.path().toString());
              default -> LISTINGS.contains(block.language());
            };
        if (!covered) {
          untested.add("%s: ```%s%n%s".formatted(page.path(), block.language(), block.code()));
        }
      }
    }

    assertThat(untested).as("See 'Write a guide' in docs/CONTRIBUTING.md").isEmpty();
  }

  private static List<Page> guides() {
    return pages.values().stream()
        .filter(page -> page.path().toString().matches("README.md|docs/guides/[^/]*"))
        .toList();
  }

  private static String sourcesMatching(String path) {
    return sources.stream()
        .filter(source -> source.path().toString().matches(path))
        .filter(source -> !source.path().endsWith("DocumentationTest.java"))
        .map(Page::text)
        .collect(joining());
  }
}

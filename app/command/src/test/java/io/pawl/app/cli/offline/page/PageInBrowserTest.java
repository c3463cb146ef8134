// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import com.google.common.io.Resources;
import io.pawl.app.cli.Output;
import io.pawl.app.cli.offline.report.DiskReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Opens pages in Chromium, which must be on the `PATH`. `.ci/run browser` installs it, and runs
/// this test.
@Tag("browser")
@Execution(ExecutionMode.SAME_THREAD)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PageInBrowserTest {
  private static final int LAPTOP = 1280;
  private static final int TABLET = 768;

  /// Eight screens.
  private static final int MAX_HEIGHT = 6400;

  private static final String ATTACK =
      "\"'></title></style><img src=http://127.0.0.1:9/><script>window.attacked=true</script>";

  private static final SyntheticDisk SMALL = new SyntheticDisk(10, 3, 1, "");
  private static final SyntheticDisk HUGE = new SyntheticDisk(10_000_000, 3, 2, "");
  private static final SyntheticDisk HOSTILE = new SyntheticDisk(100, 3, 2, ATTACK);

  private final Path home;
  private final Browser browser;

  PageInBrowserTest(@TempDir Path home) throws IOException {
    this.home = home;
    this.browser = new Browser(home);
  }

  @AfterAll
  void closeBrowser() throws IOException {
    browser.close();
  }

  static Stream<Arguments> reports() {
    return Stream.of(
        argumentSet("ten rows", SMALL.withKek()),
        argumentSet("ten million rows", HUGE.withKek()),
        argumentSet("ten million rows without the KEK", HUGE.withoutKek()),
        argumentSet("many members and keys", new SyntheticDisk(10_000_000, 50, 50, "").withKek()),
        argumentSet("long names", new SyntheticDisk(100, 3, 2, "W".repeat(200)).withKek()),
        argumentSet("hostile names", HOSTILE.withKek()));
  }

  @ParameterizedTest
  @MethodSource("reports")
  void a_page_is_legible_and_loads_nothing(DiskReport report) throws IOException {
    assertLegibleAndSelfContained(save(DiskPage.draw(report)));
  }

  @Test
  void the_pages_of_the_demo_answer_the_questions_of_a_student() throws IOException {
    Path kept = home.resolve("demo");
    Output demo = Output.of("demo", "--keep", kept.toString());
    assertThat(demo.code()).as(demo::err).isZero();
    String kek = "--kek=" + kept.resolve("kek");

    String stolen = readPageOf(kept.resolve("before/n2"));
    String before = readPageOf(kept.resolve("before/n2"), kek);
    String after = readPageOf(kept.resolve("after/n2"), kek);

    // The tile of a commit has its node, its epoch, its nonce and its length.
    String commitOfN2 = "entry \\d+ n2, epoch (\\d+) d9d9 \\1 \\d+ [\\d,]+ bytes";
    assertThat(stolen).containsPattern(commitOfN2).doesNotContainPattern("\\bnote\\b");
    assertThat(before)
        .containsPattern(commitOfN2 + " 100 rows in note")
        .containsPattern("n2 slot d9d9 epoch \\d+, requested in entry \\d+")
        .contains("No key had been retired", "The log still starts at entry 0");
    assertThat(after)
        .doesNotContainPattern(commitOfN2)
        .contains(
            "Deleted. The snapshot has their effect.",
            "None of the files above names a retired key.");
    assertThat(matchesOf("(?:raft|storage) key (\\d+) ", stolen))
        .hasSize(3)
        .isEqualTo(
            matchesOf(
                "key (\\d+)",
                after.substring(after.indexOf("Retired:"), after.indexOf("None of the files"))));
    assertThat(List.of(stolen, before, after))
        .noneMatch(text -> text.contains("sesame") || text.contains("✕"));
  }

  @Test
  void ten_million_rows_fit_on_a_few_screens() throws IOException {
    browser.open(save(DiskPage.draw(HUGE.withKek())), LAPTOP);

    assertThat(Integer.parseInt(browser.evaluate("document.body.scrollHeight")))
        .isLessThan(MAX_HEIGHT);
  }

  @Test
  void hostile_names_stay_text_even_without_the_policy() throws IOException {
    Path page = save(withoutPolicy(DiskPage.draw(HOSTILE.withKek())));

    browser.open(page, LAPTOP);

    assertThat(visibleText()).contains("table0" + ATTACK, "n1" + ATTACK);
    assertThat(isAttacked()).isFalse();
    assertThat(browser.requests()).containsExactly(page.toUri().toString());
  }

  @Test
  void the_policy_alone_stops_a_script_and_a_load() throws IOException {
    Path image =
        Files.writeString(home.resolve("image.svg"), "<svg xmlns='http://www.w3.org/2000/svg'/>");
    String injected =
        DiskPage.draw(SMALL.withKek())
            .replace("<main>", "<main><img src=image.svg><script>window.attacked=true</script>");
    String isLoaded = "document.images[0].naturalWidth > 0";

    browser.open(save(injected), LAPTOP);
    assertThat(isAttacked()).isFalse();
    assertThat(browser.evaluate(isLoaded)).isEqualTo("false");

    browser.open(save(withoutPolicy(injected)), LAPTOP);
    assertThat(isAttacked()).isTrue();
    assertThat(browser.evaluate(isLoaded)).isEqualTo("true");
    assertThat(browser.requests()).contains(image.toUri().toString());
  }

  @ParameterizedTest
  @CsvSource({
    "width: 20px; white-space: nowrap, overflows",
    "margin-right: -80px, overlaps",
    "font-size: 8px, is too small",
    "color: silver, is too faint",
    "min-width: 2000px, scrolls sideways"
  })
  void the_check_of_legibility_catches_a_bad_style(String style, String problem)
      throws IOException {
    String page = withoutPolicy(DiskPage.draw(SMALL.withKek()));

    browser.open(save(page.replace("</style>", ".tile { " + style + " }</style>")), LAPTOP);

    assertThat(legibilityProblems()).anyMatch(found -> found.contains(problem));
  }

  /// Runs the command, checks its page, and returns the page's text on one line.
  private String readPageOf(Path directory, String... options) throws IOException {
    Path page = Files.createTempDirectory(home, "page").resolve("page.html");
    Output output =
        Output.of(
            Stream.concat(
                    Stream.of("inspect", directory.toString(), "--html=" + page),
                    Stream.of(options))
                .toArray(String[]::new));
    assertThat(output.code()).as("%s", output).isZero();
    assertLegibleAndSelfContained(page);
    return visibleText().replaceAll("\\s+", " ");
  }

  private static Set<String> matchesOf(String regex, String text) {
    return Pattern.compile(regex)
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .collect(toSet());
  }

  private void assertLegibleAndSelfContained(Path page) throws IOException {
    for (int width : List.of(TABLET, LAPTOP)) {
      browser.open(page, width);
      assertThat(browser.evaluate("document.styleSheets.length"))
          .as("Style sheets that the policy allows")
          .isEqualTo("1");
      assertThat(legibilityProblems()).as("At a width of %s", width).isEmpty();
      assertThat(browser.requests()).containsExactly(page.toUri().toString());
    }
  }

  private List<String> legibilityProblems() throws IOException {
    String script = Resources.toString(Resources.getResource(getClass(), "legibility.js"), UTF_8);
    return browser.evaluate(script).lines().toList();
  }

  private String visibleText() throws IOException {
    return browser.evaluate("document.body.innerText");
  }

  private boolean isAttacked() throws IOException {
    return browser.evaluate("'attacked' in window").equals("true");
  }

  private Path save(String page) throws IOException {
    return Files.writeString(Files.createTempFile(home, "page", ".html"), page);
  }

  private static String withoutPolicy(String page) {
    return page.replaceFirst("<meta http-equiv=\"Content-Security-Policy\".*", "");
  }
}

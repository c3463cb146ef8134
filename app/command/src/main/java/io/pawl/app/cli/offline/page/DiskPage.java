// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static io.pawl.app.cli.offline.page.Tag.CODE;
import static io.pawl.app.cli.offline.page.Tag.H1;
import static io.pawl.app.cli.offline.page.Tag.H2;
import static io.pawl.app.cli.offline.page.Tag.HEADER;
import static io.pawl.app.cli.offline.page.Tag.MAIN;
import static io.pawl.app.cli.offline.page.Tag.P;
import static io.pawl.app.cli.offline.page.Tag.SECTION;
import static io.pawl.app.cli.offline.page.Tag.SPAN;
import static io.pawl.app.cli.offline.page.Tag.TITLE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.google.common.io.Resources;
import io.pawl.app.cli.offline.report.Bounded;
import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.app.cli.offline.report.ScanProblem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;

/// A [DiskReport] as one self-contained page, with a section for each question that a student would
/// ask of the disk.
///
/// The browser lays out all text, so no label has to be measured here, and a long name wraps
/// instead of covering its neighbor. SVG draws only the shapes.
///
/// The page has no script. [Element] keeps the disk's names from becoming markup, and as a second
/// defense, the page's Content Security Policy allows nothing but its own style sheet.
final class DiskPage {
  private static final String TEMPLATE =
      """
      <!DOCTYPE html>
      <html lang="en">
      <meta charset="utf-8">
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'sha256-%s'; base-uri 'none'; form-action 'none'">
      %s
      <style>%s</style>
      %s
      </html>
      """;

  private DiskPage() {}

  static String draw(DiskReport report) {
    String member =
        report.exposed().member().map(DiskReport.Member::id).orElse("an unknown member");
    String view = report.decrypted().isPresent() ? "with the KEK" : "without the KEK";
    String title = "The disk of %s, %s".formatted(member, view);
    Element main = MAIN.with(header(title, report));
    if (!report.problems().isEmpty()) {
      main.add(problems(report.problems()));
    }
    main.add(section("What does a thief learn?", ThiefSummary.draw(report.exposed())))
        .add(section("Which process wrote which commit?", LogFigure.draw(report)))
        .add(section("What keeps a nonce from repeating?", NonceSpace.draw(report)))
        .add(
            section(
                "Where are the rows?",
                StoredPages.draw(report),
                TreeFigure.draw(report),
                TableSizes.draw(report)))
        .add(
            section(
                "Which key protects which file?",
                KeyHierarchy.draw(report),
                FileList.draw(report.exposed().files())))
        .add(section("What does a rekey change?", RekeyEvidence.draw(report)));
    List<Element> verdict = report.verdict().stream().map(P::with).toList();
    if (!verdict.isEmpty()) {
      main.add(section("What was checked?").addAll(verdict));
    }

    String style = readStyleSheet();
    return TEMPLATE.formatted(hashOf(style), TITLE.with(title).markup(), style, main.markup());
  }

  private static Element header(String title, DiskReport report) {
    Element origin = Labels.note("Directory ").add(CODE.with(report.directory()));
    report
        .exposed()
        .member()
        .ifPresent(member -> origin.add(" of database ").add(CODE.with(member.database())));
    Element legend = P.with("The key encryption key (KEK) is kept away from the disk. ");
    if (report.decrypted().isPresent()) {
      legend
          .add(Labels.needsKek("What is highlighted like this was decrypted with it."))
          .add(
              " A thief sees the rest. This page shows no row's key and no value,"
                  + " although the KEK decrypts them too.");
    } else {
      legend.add(
          "Nothing on this page needs it, so this is what a thief sees. Pass --kek"
              + " to see more, and to authenticate the disk.");
    }
    return HEADER.with(H1.with(title), origin, legend);
  }

  private static Element problems(Bounded<ScanProblem> problems) {
    return SECTION
        .styled("problems")
        .add(H2.with("✕ Parts of this disk could not be read"))
        .add(
            P.with(
                "The figures below show the rest. The output of pawl inspect says what to"
                    + " do about each problem."))
        .add(
            new FoldingTable("errors", "Error", "Detail")
                .draw(
                    problems,
                    problem ->
                        List.of(CODE.with(problem.sentinel()), SPAN.with(problem.detail()))));
  }

  private static Element section(String question, Element... figures) {
    return SECTION.with(H2.with(question)).addAll(List.of(figures));
  }

  private static String readStyleSheet() {
    try {
      return Resources.toString(Resources.getResource(DiskPage.class, "page.css"), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the hash by which the Content Security Policy allows the style sheet. A browser
  /// normalizes line endings before it compares the hash.
  private static String hashOf(String style) {
    return Base64.getEncoder()
        .encodeToString(Hashing.sha256().hashString(style.replace("\r\n", "\n"), UTF_8).asBytes());
  }
}

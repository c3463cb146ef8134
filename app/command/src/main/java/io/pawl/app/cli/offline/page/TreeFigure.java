// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static io.pawl.app.cli.offline.page.Tag.DIV;
import static io.pawl.app.cli.offline.page.Tag.FIGCAPTION;
import static io.pawl.app.cli.offline.page.Tag.FIGURE;
import static io.pawl.app.cli.offline.page.Tag.LINE;
import static io.pawl.app.cli.offline.page.Tag.STRONG;
import static io.pawl.app.cli.offline.page.Tag.SVG;

import io.pawl.app.cli.offline.report.Bounded;
import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.app.cli.offline.report.TreeShape;
import java.util.List;

/// Draws the B+ tree that the pages form once they are decrypted.
///
/// Each level is a row of equally wide cells with a box in the middle of each. The position of a
/// box therefore follows from its number, which lets an SVG between two rows connect their boxes.
final class TreeFigure {
  private static final int MAX_TABLES_PER_BOX = 4;

  private TreeFigure() {}

  static Element draw(DiskReport report) {
    if (report.decrypted().isEmpty()) {
      return Labels.absent(
          "The pages form a B+ tree. Its shape and its tables are hidden without the KEK.");
    }
    return report
        .decrypted()
        .flatMap(DiskReport.Decrypted::tree)
        .filter(tree -> !tree.levels().isEmpty())
        .map(TreeFigure::draw)
        .orElseGet(DIV::with);
  }

  private static Element draw(TreeShape tree) {
    Element caption =
        FIGCAPTION.with(Labels.needsKek("The same pages, decrypted, form a B+ tree."));
    caption.add(
        " The leaves hold the rows, in the order of their keys. Each parent holds"
            + " its children's tags, so a changed or replayed page is detected.");
    Element figure = FIGURE.styled("needs-kek").add(caption);
    List<TreeShape.Level> levels = tree.levels();
    figure.add(level("Root", levels.getFirst()));
    for (int depth = 1; depth < levels.size(); depth++) {
      Element edges = edges(levels.get(depth - 1), levels.get(depth));
      figure.add(DIV.styled("level").add(DIV.with()).add(edges));
      figure.add(level(depth == levels.size() - 1 ? "Leaves" : "Branches", levels.get(depth)));
    }
    if (tree.overflowPages() > 0) {
      String amount =
          Words.count(tree.overflowPages(), "page") + ", with " + Words.size(tree.overflowBytes());
      figure.add(
          Labels.note("Below the leaves, large values have pages of their own: " + amount + "."));
    }
    return figure;
  }

  private static Element level(String name, TreeShape.Level level) {
    List<Element> cells = level.groups().stream().map(group -> DIV.with(box(group))).toList();
    return DIV.styled("level").add(title(name, level)).add(DIV.styled("cells").addAll(cells));
  }

  private static Element title(String name, TreeShape.Level level) {
    Element title = DIV.with(STRONG.with(name), DIV.with(Words.count(level.pages(), "page")));
    if (level.pages() > level.groups().size()) {
      title.add(
          DIV.styled("note").add(Words.number(level.groups().getFirst().pages()) + " in a box"));
    }
    return title;
  }

  /// The style sheet hides the details of a narrow box, so its tooltip repeats them.
  private static Element box(TreeShape.Group group) {
    String pages =
        group.pages() == 1
            ? "page " + Words.number(group.firstId())
            : Words.count(group.pages(), "page");
    String tooltip = (pages + " " + String.join(", ", group.tables())).strip();
    return DIV.styled("box")
        .set(Element.Attribute.TITLE, tooltip)
        .add(DIV.styled("detail").add(STRONG.with(pages)))
        .add(contentOf(group))
        .add(DIV.styled("detail").add(tablesOf(group)));
  }

  private static Element contentOf(TreeShape.Group group) {
    if (group.unreadablePages() > 0) {
      return Labels.damage(Words.number(group.unreadablePages()) + " unreadable");
    }
    return group.children() > 0
        ? DIV.with(Words.count(group.children(), "link"))
        : DIV.with(Words.count(group.rows(), "row"));
  }

  /// Names the application's tables. Pawl's own, which start with `!`, would crowd them out, and so
  /// only get a note.
  private static Element tablesOf(TreeShape.Group group) {
    List<String> names = group.tables().stream().filter(name -> !name.startsWith("!")).toList();
    Element tables = Labels.names(Bounded.of(names, MAX_TABLES_PER_BOX));
    return names.size() < group.tables().size()
        ? tables.add(DIV.styled("note").add("Pawl's own tables"))
        : tables;
  }

  /// Connects two boxes if a page in the upper one points to a page in the lower one.
  ///
  /// Number the pages of the lower level from the left. An upper box points to one range of those
  /// numbers, and a lower box holds another. The boxes are connected if the two ranges overlap.
  private static Element edges(TreeShape.Level parents, TreeShape.Level children) {
    Element edges = SVG.styled("edges");
    long linkedStart = 0;
    for (int parent = 0; parent < parents.groups().size(); parent++) {
      long linkedEnd = linkedStart + parents.groups().get(parent).children();
      long heldStart = 0;
      for (int child = 0; child < children.groups().size(); child++) {
        long heldEnd = heldStart + children.groups().get(child).pages();
        if (Math.max(linkedStart, heldStart) < Math.min(linkedEnd, heldEnd)) {
          edges.add(
              LINE.with()
                  .setFraction(Element.Attribute.X1, centerOf(parent, parents))
                  .setFraction(Element.Attribute.Y1, 0)
                  .setFraction(Element.Attribute.X2, centerOf(child, children))
                  .setFraction(Element.Attribute.Y2, 1));
        }
        heldStart = heldEnd;
      }
      linkedStart = linkedEnd;
    }
    return edges;
  }

  private static double centerOf(int box, TreeShape.Level level) {
    return (box + 0.5) / level.groups().size();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.xml.XmlEscapers;
import com.google.errorprone.annotations.FormatMethod;

/// The shapes of a [Picture], as SVG elements. Later shapes cover earlier ones, and positions are
/// in pixels. A shape's `style` is its class in the style sheet.
///
/// Only [#text] takes an application's strings, and it escapes them.
final class SvgCanvas {
  private static final double CHARACTER_WIDTH = 7.3;
  private static final int CENTER_TO_BASELINE = 4;

  private static final String STYLE_SHEET =
      """
      text { font: 12px ui-monospace, Menlo, Consolas, "DejaVu Sans Mono", monospace; fill: #1f2328; white-space: pre }
      text { stroke: #fff; stroke-width: 4; stroke-linejoin: round; paint-order: stroke }
      .lane-name { font-weight: bold }
      text.problem, text.failure { fill: #b3261e }
      text.faint { fill: #656d76 }
      text.doubt { fill: #9a6700 }
      text.rerun, circle.rerun { fill: #8250df }
      text.commit, circle.commit { fill: #116329 }
      text.pause { fill: #bc4c00 }
      circle.rerun, circle.commit { stroke: #fff; stroke-width: 1.5 }
      circle.moment { fill: #57606a }
      line { stroke: #d8dee4 }
      line.milestone { stroke: #1f2328; stroke-dasharray: 4 3 }
      rect.page, rect.lane { fill: #fff }
      rect.lane { stroke: #afb8c1 }
      rect.success { fill: #4ac26b }
      rect.failure { fill: #ff8182 }
      rect.doubt { fill: #d4a72c }
      rect.pause { fill: #fff1e5; stroke: #bc4c00; stroke-dasharray: 3 2 }
      rect.unfinished { fill: #afb8c1 }
      rect.outage { fill: #57606a }
      rect.incident { fill: #54aeff }
      rect.shade { fill: #57606a; opacity: 0.12 }
      path.rotation { fill: #0969da }
      """;

  private final StringBuilder elements = new StringBuilder();

  void rect(String style, int x, int y, int width, int height) {
    add("<rect class='%s' x='%s' y='%s' width='%s' height='%s'/>", style, x, y, width, height);
  }

  void circle(String style, int x, int y, int radius) {
    add("<circle class='%s' cx='%s' cy='%s' r='%s'/>", style, x, y, radius);
  }

  void diamond(int x, int y) {
    add("<path class='rotation' d='M%s %s m-6 0 l6 -6 l6 6 l-6 6 z'/>", x, y);
  }

  void verticalLine(String style, int x, int top, int bottom) {
    add("<line class='%s' x1='%s' y1='%s' x2='%s' y2='%s'/>", style, x, top, x, bottom);
  }

  /// Centers a line of text on `y`. If it has to be cut, a tooltip shows all of it.
  void text(String style, int x, int y, String text, int maxLength) {
    if (!text.isEmpty()) {
      String shown = Ascii.truncate(text, maxLength, "...");
      String tooltip = shown.equals(text) ? "" : "<title>%s</title>".formatted(escape(text));
      add(
          "<text class='%s' x='%s' y='%s'>%s%s</text>",
          style, x, y + CENTER_TO_BASELINE, escape(shown), tooltip);
    }
  }

  /// The width of a [#text]. The font is monospaced, so it follows from the length.
  static int widthOf(String text, int maxLength) {
    return widthOf(Ascii.truncate(text, maxLength, "..."));
  }

  static int widthOf(String text) {
    return (int) Math.ceil(text.length() * CHARACTER_WIDTH);
  }

  static int charactersIn(int width) {
    return (int) (width / CHARACTER_WIDTH);
  }

  private static String escape(String text) {
    return XmlEscapers.xmlContentEscaper()
        .escape(CharMatcher.javaIsoControl().replaceFrom(text, ' '));
  }

  @FormatMethod
  private void add(String format, Object... arguments) {
    elements.append(String.format(format, arguments)).append('\n');
  }

  String toSvg(int width, int height) {
    return """
    <svg xmlns='http://www.w3.org/2000/svg' width='%1$s' height='%2$s' viewBox='0 0 %1$s %2$s' role='img'>
    <style>
    %3$s</style>
    <rect class='page' width='%1$s' height='%2$s'/>
    %4$s</svg>
    """
        .formatted(width, height, STYLE_SHEET, elements);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import java.util.List;

/// The HTML and SVG elements that a page may have. None of them runs code or loads a resource, and
/// a browser reads the content of each as ordinary, escaped text.
enum Tag {
  CODE,
  DETAILS,
  DIV,
  FIGCAPTION,
  FIGURE,
  H1,
  H2,
  H3,
  HEADER,
  LI,
  LINE,
  MAIN,
  MARK,
  P,
  RECT,
  SECTION,
  SPAN,
  STRONG,
  SUMMARY,
  SVG,
  TABLE,
  TD,
  TH,
  TITLE,
  TR,
  UL;

  /// Returns a new element that contains this text.
  Element with(String text) {
    return new Element(this).add(text);
  }

  Element with(Element... children) {
    return new Element(this).addAll(List.of(children));
  }

  /// Returns an empty element with one or more classes of the style sheet.
  Element styled(String classes) {
    return new Element(this).set(Element.Attribute.CLASS, classes);
  }
}

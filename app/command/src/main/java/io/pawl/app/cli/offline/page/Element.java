// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.page;

import static java.util.stream.Collectors.joining;

import com.google.common.html.HtmlEscapers;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// An element of a page, and the only way to put anything on one.
///
/// An attacker may have chosen the names on a disk. This class therefore has no method that accepts
/// markup: it escapes every string, and takes the names of tags and attributes from enums.
final class Element {
  /// The attributes that an element may have. None of them takes a URL, a script or a style.
  enum Attribute {
    CLASS,
    HEIGHT,
    TITLE,
    WIDTH,
    X,
    X1,
    X2,
    Y,
    Y1,
    Y2
  }

  private final Tag tag;
  private final Map<Attribute, String> attributes = new EnumMap<>(Attribute.class);
  private final StringBuilder content = new StringBuilder();

  Element(Tag tag) {
    this.tag = tag;
  }

  @CanIgnoreReturnValue
  Element set(Attribute attribute, String value) {
    attributes.put(attribute, value);
    return this;
  }

  /// Sets a length or a coordinate in an SVG, as a fraction of the SVG's size.
  @CanIgnoreReturnValue
  Element setFraction(Attribute attribute, double fraction) {
    return set(attribute, String.format(Locale.ROOT, "%.3f%%", 100 * fraction));
  }

  @CanIgnoreReturnValue
  Element add(String text) {
    content.append(escape(text));
    return this;
  }

  /// Appends the child as it is now. Later changes to the child have no effect on this element.
  @CanIgnoreReturnValue
  Element add(Element child) {
    content.append(child.markup());
    return this;
  }

  @CanIgnoreReturnValue
  Element addAll(List<Element> children) {
    children.forEach(this::add);
    return this;
  }

  String markup() {
    String attributeList =
        attributes.entrySet().stream()
            .map(entry -> " %s=\"%s\"".formatted(nameOf(entry.getKey()), escape(entry.getValue())))
            .collect(joining());
    return "<%s%s>%s</%s>".formatted(nameOf(tag), attributeList, content, nameOf(tag));
  }

  private static String nameOf(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static String escape(String text) {
    return HtmlEscapers.htmlEscaper().escape(text);
  }
}

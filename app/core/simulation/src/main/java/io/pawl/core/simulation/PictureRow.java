// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import com.google.common.base.Ascii;
import io.pawl.core.simulation.Timeline.Event;
import io.pawl.core.simulation.Timeline.Kind;
import io.pawl.core.simulation.Timeline.Mark;
import java.util.List;
import java.util.Optional;

/// One row of a [Picture]: a name, a bar or some dots, a caption after them, and notes below them.
///
/// @param lane the name of the node, or of another actor such as the test
/// @param events in the order of their time
record PictureRow(
    String lane, Kind kind, String name, List<Event> events, String caption, List<Note> notes) {
  static final int MAX_CAPTION_LENGTH = 100;

  /// A line of text that begins below its event.
  record Note(Event event, String text) {
    String style() {
      return Ascii.toLowerCase(event.mark().name());
    }
  }

  boolean isBar() {
    return events.getFirst().mark() == Mark.START;
  }

  Optional<Event> first(Mark mark) {
    return events.stream().filter(it -> it.mark() == mark).findFirst();
  }

  Optional<Event> end() {
    return endOf(events);
  }

  /// Returns the last event that ends an activity. If an action shares a row with its call, that is
  /// the end of the action.
  static Optional<Event> endOf(List<Event> events) {
    return events.reversed().stream().filter(it -> it.mark().isEnd()).findFirst();
  }

  /// The class of its bar and its caption in the style sheet of [SvgCanvas], which names its
  /// classes after the marks and the kinds.
  String style() {
    return switch (kind) {
      case ACTION, CALL ->
          end().map(it -> Ascii.toLowerCase(it.mark().name())).orElse("unfinished");
      default -> Ascii.toLowerCase(kind.name());
    };
  }
}

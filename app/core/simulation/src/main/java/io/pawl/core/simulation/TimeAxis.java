// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.simulation.Timeline.Event;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// The horizontal positions in a [Picture], in pixels. Each distinct time has a *column* of the
/// same width. Time is thus in order but not to scale, because a race of a millisecond matters as
/// much as an outage of a minute.
final class TimeAxis {
  private static final int PREFERRED_WIDTH = 480;
  private static final int MIN_COLUMN_WIDTH = 6;
  private static final int MAX_COLUMN_WIDTH = 48;

  private final int start;
  private final List<Duration> times;
  private final int columnWidth;

  /// @param start the position of the first column
  TimeAxis(int start, List<PictureRow> rows) {
    this.start = start;
    this.times =
        rows.stream()
            .flatMap(row -> row.events().stream())
            .map(Event::time)
            .distinct()
            .sorted()
            .toList();
    this.columnWidth =
        Math.clamp(PREFERRED_WIDTH / Math.max(1, times.size()), MIN_COLUMN_WIDTH, MAX_COLUMN_WIDTH);
  }

  /// The time of each column, from left to right.
  List<Duration> times() {
    return times;
  }

  /// @param time one of the [#times]
  int x(Duration time) {
    return start + Collections.binarySearch(times, time) * columnWidth;
  }

  int x(Event event) {
    return x(event.time());
  }

  /// The position after the last column.
  int end() {
    return start + times.size() * columnWidth;
  }

  int left(PictureRow row) {
    return x(row.events().getFirst());
  }

  /// A bar is wide enough to be seen, and one that has not ended extends to the end of the axis.
  int right(PictureRow row) {
    if (!row.isBar()) {
      return x(row.events().getLast());
    }
    return Math.max(left(row) + MIN_COLUMN_WIDTH, row.end().map(this::x).orElse(end()));
  }
}

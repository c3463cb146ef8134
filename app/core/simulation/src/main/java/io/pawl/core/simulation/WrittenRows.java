// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import io.pawl.core.internal.replica.transaction.RowDecoder;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.wire.Bytes;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/// The rows that one run of a function wrote, as in `balance[alice] = 5`.
///
/// Describing a row calls the application's codecs and `toString` methods. The timeline does that
/// only when it is read, so they cannot affect a run.
///
/// @param values empty for a row that was removed
/// @param decoders has one for each key
record WrittenRows(SortedMap<Bytes, Optional<Bytes>> values, Map<Bytes, RowDecoder> decoders) {
  private static final int MAX_ROWS = 3;
  private static final int MAX_PART_LENGTH = 40;

  /// Lists the first rows, and counts the others.
  String describe() {
    String first =
        values.keySet().stream().limit(MAX_ROWS).map(this::describe).collect(joining(", "));
    int more = values.size() - MAX_ROWS;
    return more > 0 ? "%s and %s more".formatted(first, more) : first;
  }

  private String describe(Bytes key) {
    return requireNonNull(values.get(key))
        .map(value -> nameOf(key) + " = " + show(() -> decoderOf(key).value(value)))
        .orElseGet(() -> "the removal of " + nameOf(key));
  }

  String nameOf(Bytes key) {
    return "%s[%s]".formatted(ApplicationRows.tableOf(key), show(() -> decoderOf(key).key(key)));
  }

  /// Returns the first of these rows that is in a set of keys.
  Optional<Bytes> firstKeyIn(Footprint keys) {
    return keys.ranges().stream()
        .flatMap(it -> values.subMap(it.lowerEndpoint(), it.upperEndpoint()).keySet().stream())
        .findFirst();
  }

  private RowDecoder decoderOf(Bytes key) {
    return requireNonNull(decoders.get(key));
  }

  /// An exception from the application's code would hide the failure that is being reported.
  private static String show(Supplier<Object> part) {
    try {
      return Excerpt.of(part.get(), MAX_PART_LENGTH);
    } catch (RuntimeException _) {
      return "(cannot be shown)";
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.value;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.key.DekId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The retained versions of a value, oldest first. The newest is current unless it is deleted. */
public record ValueHistory(List<ValueVersion> versions) {
  /** The number of versions retained per value. */
  public static final int MAX_VERSIONS = 10;

  public ValueHistory {
    versions = List.copyOf(versions);
    checkArgument(
        !versions.isEmpty() && versions.size() <= MAX_VERSIONS,
        "A history must have 1 to %s versions.",
        MAX_VERSIONS);
  }

  public ValueVersion newest() {
    return versions.get(versions.size() - 1);
  }

  /** The version that a read returns, or empty if the value is deleted. */
  public Optional<ValueVersion> current() {
    return Optional.of(newest()).filter(version -> !version.deleted());
  }

  public Optional<ValueVersion> version(long number) {
    return versions.stream().filter(version -> version.number() == number).findFirst();
  }

  /** Adds a version, evicting the oldest one if the history is full. */
  public ValueHistory with(ValueVersion added) {
    List<ValueVersion> extended = new ArrayList<>(versions);
    extended.add(added);
    return new ValueHistory(
        extended.subList(Math.max(0, extended.size() - MAX_VERSIONS), extended.size()));
  }

  /** Deletes, restores or destroys the given versions, ignoring unknown ones. */
  public ValueHistory marked(ValueChange.Mark.Kind mark, Collection<Long> numbers, long at) {
    return new ValueHistory(
        versions.stream()
            .map(each -> numbers.contains(each.number()) ? each.marked(mark, at) : each)
            .toList());
  }

  /** Records that a version has been re-encrypted under another key. */
  public ValueHistory encryptedUnder(DekId key, ValueVersion version) {
    return replaced(version, version.encryptedUnder(key));
  }

  private ValueHistory replaced(ValueVersion before, ValueVersion after) {
    return new ValueHistory(
        versions.stream().map(version -> version.equals(before) ? after : version).toList());
  }
}

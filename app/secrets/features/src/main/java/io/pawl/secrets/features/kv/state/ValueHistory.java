// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.registry.DekId;
import io.pawl.secrets.server.state.mount.ValueSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The retained versions of a value, oldest first. The newest is current unless it is deleted. There
 * are none if only the metadata has been written.
 */
public record ValueHistory(ValueMetadata metadata, List<ValueVersion> versions) {
  public ValueHistory {
    versions = List.copyOf(versions);
    checkArgument(
        versions.size() <= ValueSettings.MAX_VERSIONS,
        "A history must not exceed %s versions.",
        ValueSettings.MAX_VERSIONS);
  }

  /** The history of a value that is about to be created. */
  public static ValueHistory empty(long at) {
    return new ValueHistory(
        new ValueMetadata(ValueSettings.UNSET, ImmutableSortedMap.of(), at, at), List.of());
  }

  /** This history, with the versions that have expired by this time deleted. */
  public ValueHistory asOf(long now) {
    for (ValueVersion version : versions) {
      if (version.hasExpiredAt(now)) {
        return map(each -> each.asOf(now));
      }
    }
    return this;
  }

  public Optional<ValueVersion> newest() {
    return versions.isEmpty() ? Optional.empty() : Optional.of(versions.get(versions.size() - 1));
  }

  /** The number of the newest version, or 0 if there is none. */
  public long newestNumber() {
    return newest().map(ValueVersion::number).orElse(0L);
  }

  /** The version that a read returns, or empty if the value is deleted. */
  public Optional<ValueVersion> current() {
    return newest().filter(version -> !version.deleted());
  }

  public Optional<ValueVersion> version(long number) {
    return versions.stream().filter(version -> version.number() == number).findFirst();
  }

  /** Adds a version, and evicts the oldest ones beyond the number to retain. */
  public ValueHistory with(ValueVersion added, int retained) {
    List<ValueVersion> extended = new ArrayList<>(versions);
    extended.add(added);
    return new ValueHistory(
        metadata, extended.subList(Math.max(0, extended.size() - retained), extended.size()));
  }

  /** Deletes, restores or destroys the given versions, ignoring unknown ones. */
  public ValueHistory marked(
      MarkKind mark, Collection<Long> numbers, long at, ValueSettings settings) {
    return map(each -> numbers.contains(each.number()) ? each.marked(mark, at, settings) : each);
  }

  /** Records that a version has been re-encrypted under another key. */
  ValueHistory encryptedUnder(DekId key, ValueVersion version) {
    return map(each -> each.equals(version) ? each.encryptedUnder(key) : each);
  }

  /** Records that every version that still has a ciphertext has been re-encrypted. */
  ValueHistory encryptedUnder(DekId key) {
    return map(each -> each.destroyed() ? each : each.encryptedUnder(key));
  }

  private ValueHistory map(UnaryOperator<ValueVersion> change) {
    return new ValueHistory(metadata, versions.stream().map(change).toList());
  }
}

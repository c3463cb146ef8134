// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Utf8;
import com.google.common.collect.ImmutableSortedMap;
import io.pawl.secrets.server.state.mount.ValueSettings;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What all versions of a value have in common.
 *
 * @param custom Vault's {@code custom_metadata}
 * @param createdAt when the value was first stored or configured, in Unix milliseconds
 * @param updatedAt when this metadata was last written
 */
public record ValueMetadata(
    ValueSettings settings, SortedMap<String, String> custom, long createdAt, long updatedAt) {
  static final int MAX_CUSTOM_KEYS = 64;
  public static final int MAX_CUSTOM_BYTES = 8 << 10;

  /**
   * Changes some of the metadata.
   *
   * @param isPatch whether the value must exist, and {@code custom} is merged into its entries
   *     instead of replacing them. An empty string then removes an entry
   */
  public record Update(
      boolean isPatch, ValueSettings.Update settings, Optional<SortedMap<String, String>> custom) {
    public Update {
      custom = custom.map(ImmutableSortedMap::copyOf);
      checkArgument(
          custom.stream().allMatch(ValueMetadata::fits),
          "custom_metadata must not exceed %s keys or %s bytes.",
          MAX_CUSTOM_KEYS,
          MAX_CUSTOM_BYTES);
      checkArgument(
          custom
              .filter(map -> map.containsKey("") || (!isPatch && map.containsValue("")))
              .isEmpty(),
          "The keys and values of custom_metadata must not be empty.");
    }

    /** The changed metadata, or empty if it would be too large. */
    public Optional<ValueMetadata> applyTo(ValueMetadata old, long at) {
      NavigableMap<String, String> merged = new TreeMap<>();
      if (isPatch || custom.isEmpty()) {
        merged.putAll(old.custom);
      }
      custom.ifPresent(merged::putAll);
      merged.values().removeIf(String::isEmpty);
      return fits(merged)
          ? Optional.of(
              new ValueMetadata(settings.applyTo(old.settings), merged, old.createdAt, at))
          : Optional.empty();
    }
  }

  public ValueMetadata {
    custom = ImmutableSortedMap.copyOf(custom);
  }

  private static boolean fits(Map<String, String> custom) {
    long bytes =
        custom.entrySet().stream()
            .mapToLong(
                entry -> Utf8.encodedLength(entry.getKey()) + Utf8.encodedLength(entry.getValue()))
            .sum();
    return custom.size() <= MAX_CUSTOM_KEYS && bytes <= MAX_CUSTOM_BYTES;
  }
}

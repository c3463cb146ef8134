// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.restore;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;

/** Lists the key versions that a restore would destroy, for an error message. */
final class LostKeys {
  private static final int MAX_NAMED_KEYS = 100;

  private final Map<String, RangeSet<Long>> named = new LinkedHashMap<>();
  private long unnamedVersions;

  void add(String key, long version) {
    if (named.size() < MAX_NAMED_KEYS || named.containsKey(key)) {
      named
          .computeIfAbsent(key, missing -> TreeRangeSet.create())
          .add(Range.closedOpen(version, version + 1));
    } else {
      unnamedVersions++;
    }
  }

  boolean isEmpty() {
    return named.isEmpty();
  }

  @Override
  public String toString() {
    StringJoiner list = new StringJoiner(", ");
    named.forEach(
        (key, versions) -> versions.asRanges().forEach(it -> list.add(describe(key, it))));
    if (unnamedVersions > 0) {
      list.add("and %s versions of other keys".formatted(unnamedVersions));
    }
    return list.toString();
  }

  private static String describe(String key, Range<Long> versions) {
    long first = versions.lowerEndpoint();
    long last = versions.upperEndpoint() - 1;
    return first == last
        ? "%s (version %s)".formatted(key, first)
        : "%s (versions %s to %s)".formatted(key, first, last);
  }
}

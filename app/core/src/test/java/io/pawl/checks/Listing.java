// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Splitter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The signatures of an API, as [DeclaredApi#listing] has written them.
///
/// @param members by the package and the declaration of their type
record Listing(Map<String, List<String>> members) {

  static Listing parse(String text) {
    Map<String, List<String>> members = new LinkedHashMap<>();
    for (String type : Splitter.on("\n\n").omitEmptyStrings().split(text)) {
      List<String> lines = type.lines().map(String::strip).toList();
      members.put(lines.get(1) + " " + lines.get(0), lines.subList(2, lines.size()));
    }
    return new Listing(members);
  }

  /// Describes each change that may break code which was written or compiled for an earlier
  /// listing. This errs on the safe side: every signature that has changed counts as removed.
  List<String> incompatibilitiesWith(Listing earlier) {
    return earlier.members.keySet().stream()
        .flatMap(type -> incompatibilitiesOf(type, earlier))
        .toList();
  }

  private Stream<String> incompatibilitiesOf(String type, Listing earlier) {
    List<String> before = requireNonNull(earlier.members.get(type));
    List<String> now = members.get(type);
    if (now == null) {
      return Stream.of("Removed or changed: " + type);
    }
    return Stream.concat(
        before.stream()
            .filter(member -> !now.contains(member))
            .map(member -> "Removed or changed: %s in %s".formatted(member, type)),
        now.stream()
            .filter(member -> !before.contains(member) && isAbstract(member))
            .map(member -> "Missing in existing subtypes: %s in %s".formatted(member, type)));
  }

  private static boolean isAbstract(String member) {
    return Splitter.on(' ').splitToList(member).contains("abstract");
  }
}

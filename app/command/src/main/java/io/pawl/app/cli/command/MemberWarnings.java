// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.pawl.core.internal.protocol.MemberApi;
import java.util.List;

/// Formats the members' warnings, so that one that several members report appears only once.
public final class MemberWarnings {
  private MemberWarnings() {}

  /// Returns a line for each distinct warning, which starts with the members that report it.
  public static List<String> lines(List<MemberApi.MemberReport> members) {
    ListMultimap<String, String> namesByMessage =
        MultimapBuilder.linkedHashKeys().arrayListValues().build();
    for (MemberApi.MemberReport member : members) {
      for (var warning : member.warnings().orElse(List.of())) {
        namesByMessage.put(warning.message(), member.name());
      }
    }
    return namesByMessage.asMap().entrySet().stream()
        .map(it -> String.join(", ", it.getValue()) + ": " + it.getKey())
        .toList();
  }
}

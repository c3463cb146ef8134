// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.report;

import java.util.ArrayList;
import java.util.List;

/// Says what an inspection has established, in the same words for the text and for the page. The
/// verdict covers exactly what was read and authenticated, and everything else is named.
///
/// @param isAuthenticated whether a KEK has decrypted anything
record Verdict(Unexamined unexamined, boolean isAuthenticated, boolean hasProblems) {

  /// Returns the paragraphs that name what was not examined, and then the conclusion. A report with
  /// problems has no conclusion.
  List<String> paragraphs() {
    List<String> paragraphs = new ArrayList<>();
    if (!unexamined.directories().isEmpty()) {
      paragraphs.add(
          "Not examined: %s, which a node might use instead of what this report describes."
              .formatted(unexamined.directories().inWords()));
    }
    if (!unexamined.tornSegments().isEmpty()) {
      paragraphs.add(
          "Not examined: the bytes after the last entry of %s. They are not authenticated. A crash leaves such bytes too."
              .formatted(unexamined.tornSegments().inWords()));
    }
    if (unexamined.otherFiles() > 0) {
      paragraphs.add(
          "Not examined: %s other %s."
              .formatted(unexamined.otherFiles(), unexamined.otherFiles() == 1 ? "file" : "files"));
    }
    if (!hasProblems) {
      paragraphs.add(conclusion());
    }
    return paragraphs;
  }

  private String conclusion() {
    if (!unexamined.directories().isEmpty()) {
      return "No verdict, because the directory has another member or store. That is normal during a repair"
          + " or a switch of engines, until the node has finished. A forced recovery can also keep a"
          + " former member, which only you can remove. Then inspect the directory again.";
    }
    if (!isAuthenticated) {
      return "No damage found, but nothing was authenticated. Add --kek to do that, and to see more.";
    }
    return "No damage found. The log's entries, the snapshots and the store's tree are authentic."
        + " Authentic does not mean the latest: an older copy of this disk would pass too."
        + " Metadata files, such as the vote, cannot be authenticated.";
  }
}

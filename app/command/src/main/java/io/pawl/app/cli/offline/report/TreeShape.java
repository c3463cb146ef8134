// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.report;

import java.util.List;
import java.util.Optional;

/// The shape of a store's copy-on-write B+ tree, as of its checkpoint.
///
/// @param levels from the root to the leaves
/// @param overflowPages the pages that each hold one large value. They hang below the leaves
/// @param overflowBytes the size of their ciphertexts
public record TreeShape(List<Level> levels, long overflowPages, long overflowBytes) {

  /// The pages at one depth.
  ///
  /// @param groups all of those pages, in the order of their keys. Each group is a single page,
  ///   unless there are more than [#MAX_GROUPS]. Then all but the last have the same number of
  ///   pages
  public record Level(long pages, List<Group> groups) {
    public static final int MAX_GROUPS = 32;
  }

  /// Neighboring pages of a level.
  ///
  /// @param firstId the ID of the first page
  /// @param parentId the ID of that page's parent, or empty for the root
  /// @param unreadablePages how many of the pages are missing or not authentic. Nothing is known
  ///   about their size, their cells or the pages below them
  /// @param bytes the size of the ciphertexts
  /// @param children the number of pages on the next level that these point to. They follow the
  ///   children of the previous group. 0 for leaves
  /// @param rows 0 for branches
  /// @param overflowPages how many of the rows have their value in a page of its own
  /// @param tables the names of the tables that the rows belong to, in order, and at most
  ///   [#MAX_TABLES]
  public record Group(
      long firstId,
      Optional<Long> parentId,
      long pages,
      long unreadablePages,
      long bytes,
      long children,
      long rows,
      long overflowPages,
      List<String> tables) {
    public static final int MAX_TABLES = 16;
  }
}

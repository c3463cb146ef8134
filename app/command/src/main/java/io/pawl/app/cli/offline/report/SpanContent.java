// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.report;

import java.util.List;

/// What the entries of a [LogOutline.Span] contain, once they have been decrypted.
///
/// @param authenticEntries how many of the entries passed authentication. The other components
///   describe only those
/// @param commits the number of commits, including any that were refused when they were applied
/// @param claims the number of claims, with which a conflicting transaction asks for its turn
/// @param rowsWritten how many rows the commits put or remove
/// @param tables the tables of those rows, in alphabetical order, and at most [#MAX_TABLES]
public record SpanContent(
    long authenticEntries, long commits, long claims, long rowsWritten, List<String> tables) {
  public static final int MAX_TABLES = 8;
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.commit;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.collect.Range;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.regex.Pattern;

/// The rows of all of an application's tables. To the state machine, a table is only a prefix of
/// keys, so it treats every row alike, whether or not the running release knows its table.
///
/// ```
/// "!rows"                       u64, the number of these rows
/// "!table:" table "|" key       revision u64 | value
/// ```
///
/// The revision is that of the commit which wrote the row. A row is plaintext to the state machine.
/// Whatever stores or transmits it, such as the store or a snapshot, encrypts it.
public final class ApplicationRows {
  public static final Bytes PREFIX = Bytes.utf8("!table:");

  /// The key of the row that counts the rows of all tables.
  public static final Bytes COUNT = Bytes.utf8("!rows");

  /// The keys of all tables. In ASCII, the semicolon follows the colon.
  public static final Range<Bytes> ALL = Range.closedOpen(PREFIX, Bytes.utf8("!table;"));

  private static final Pattern TABLE_NAME = Pattern.compile("[a-z0-9-]{1,32}");

  private ApplicationRows() {}

  /// Returns the prefix of a table's keys.
  ///
  /// @throws IllegalArgumentException if the name is invalid
  public static Bytes prefixOf(String table) {
    checkArgument(
        TABLE_NAME.matcher(table).matches(),
        "Invalid table name '%s'. Use 1 to 32 lowercase letters, digits and hyphens.",
        table);
    return PREFIX.concat(Bytes.utf8(table + "|"));
  }

  /// Returns the keys of a table. In ASCII, the closing brace follows the vertical bar.
  public static Range<Bytes> rangeOf(String table) {
    return Range.closedOpen(prefixOf(table), PREFIX.concat(Bytes.utf8(table + "}")));
  }

  public static boolean includes(Bytes key) {
    return key.startsWith(PREFIX);
  }

  /// Returns the stored form of a value that a revision has written.
  public static Bytes encode(long revision, Bytes value) {
    return new ByteWriter(Long.BYTES + value.length()).u64(revision).bytes(value).toBytes();
  }

  public static long revisionOf(Bytes row) {
    return Rows.parseU64(row.prefix(Long.BYTES));
  }

  public static Bytes valueOf(Bytes row) {
    return Rows.parse(
        row,
        in -> {
          in.u64("revision");
          return in.bytes(in.remaining(), "value");
        });
  }

  /// The number of rows in all tables.
  public static long count(State state) {
    return state.counter(COUNT);
  }

  /// Describes a row for tools. The result may be logged, so it has neither the key nor the value.
  public static String describe(Bytes key, Bytes row) {
    return "%s bytes in table %s, from revision %s"
        .formatted(valueOf(row).length(), tableOf(key), revisionOf(row));
  }

  /// Returns the name of a key's table, or the empty string if the key has no `|` after a name.
  public static String tableOf(Bytes key) {
    String tableAndKey = new String(key.suffix(PREFIX.length()).toArray(), ISO_8859_1);
    return tableAndKey.substring(0, Math.max(0, tableAndKey.indexOf('|')));
  }
}

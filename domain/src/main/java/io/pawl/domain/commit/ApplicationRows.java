// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.commit;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.collect.Range;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The rows of all of an application's tables. To the state machine, a table is only a prefix of
 * keys, so it treats every row alike, whether or not the running release knows its table.
 *
 * <pre>
 * "!sealed:" table "|" key       an envelope, whose context is this whole key
 * </pre>
 */
public final class ApplicationRows {
  public static final Bytes PREFIX = Bytes.utf8("!sealed:");

  /** The keys of all tables. In ASCII, the semicolon follows the colon. */
  public static final Range<Bytes> ALL = Range.closedOpen(PREFIX, Bytes.utf8("!sealed;"));

  private static final Pattern TABLE_NAME = Pattern.compile("[a-z0-9-]{1,32}");

  /** A batch ends with the row that reaches either limit. */
  private static final int BATCH_ROWS = 1000;

  private static final int BATCH_BYTES = 128 << 10;

  private ApplicationRows() {}

  /**
   * Returns the prefix of a table's keys.
   *
   * @throws IllegalArgumentException if the name is invalid
   */
  public static Bytes prefixOf(String table) {
    checkArgument(
        TABLE_NAME.matcher(table).matches(),
        "Invalid table name '%s'. Use 1 to 32 lowercase letters, digits and hyphens.",
        table);
    return PREFIX.concat(Bytes.utf8(table + "|"));
  }

  /** Returns the keys of a table. In ASCII, the closing brace follows the vertical bar. */
  public static Range<Bytes> rangeOf(String table) {
    return Range.closedOpen(prefixOf(table), PREFIX.concat(Bytes.utf8(table + "}")));
  }

  public static boolean includes(Bytes key) {
    return key.startsWith(PREFIX);
  }

  /**
   * Pairs a row's envelope with its key, which is the context needed to decrypt it. The result's
   * description may be logged, so it names the table but not the key.
   */
  public static BoundEnvelope bind(Bytes key, Bytes envelope) {
    return new BoundEnvelope("a row of table " + tableOf(key), envelope, key);
  }

  public static String tableOf(Bytes key) {
    String tableAndKey = new String(key.suffix(PREFIX.length()).toArray(), ISO_8859_1);
    return tableAndKey.substring(0, Math.max(0, tableAndKey.indexOf('|')));
  }

  /** Finds the rows under old keys, lazily, in batches that are small enough for one command. */
  public static Stream<List<BoundEnvelope>> outdated(OrderedBytes rows, Predicate<DekId> isOld) {
    return Stream.iterate(
            batchFrom(PREFIX, rows),
            batch -> !batch.isEmpty(),
            batch -> batchFrom(Rows.successor(batch.get(batch.size() - 1).context()), rows))
        .map(batch -> batch.stream().filter(row -> isOld.test(Envelope.keyOf(row))).toList())
        .filter(batch -> !batch.isEmpty());
  }

  private static List<BoundEnvelope> batchFrom(Bytes first, OrderedBytes rows) {
    List<BoundEnvelope> batch = new ArrayList<>();
    int[] bytes = {0};
    rows.scanRange(
        first,
        ALL.upperEndpoint(),
        (key, row) -> {
          batch.add(bind(key, row));
          bytes[0] += key.length() + row.length();
          return batch.size() < BATCH_ROWS && bytes[0] < BATCH_BYTES;
        });
    return batch;
  }
}

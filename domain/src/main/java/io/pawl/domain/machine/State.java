// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A read-only view of the replicated state, which is an ordered map of bytes. Each slice reads its
 * rows through its own table classes. As thread-safe as the rows that it shows.
 *
 * <p>Three rows belong to the state machine itself:
 *
 * <pre>
 * "!applied"          term u64 | index u64 | digest u64 | [lineage u64], of the last applied entry
 * "!cluster-version"  u16; absent while it is 1
 * "!revision"         u64, the current revision
 * </pre>
 */
public sealed class State implements OrderedBytes permits CommandTransaction {

  /**
   * The key of the row that records the last applied entry. It sorts before all other keys. A store
   * without this row is considered empty.
   */
  public static final Bytes APPLIED = Bytes.utf8("!applied");

  /** The key of the row that {@link #readClusterVersion} decodes. */
  public static final Bytes CLUSTER_VERSION = Bytes.utf8("!cluster-version");

  public static final Bytes REVISION = Bytes.utf8("!revision");

  private final OrderedBytes rows;
  private final Slices slices;

  State(OrderedBytes rows, Slices slices) {
    this.rows = rows;
    this.slices = slices;
  }

  public Slices slices() {
    return slices;
  }

  /** The current revision, which increases by one for each stored result and jumps on a restore. */
  public long revision() {
    return counter(REVISION);
  }

  /** The version that decides which commands are accepted, and by which rules. */
  public ClusterVersion clusterVersion() {
    return get(CLUSTER_VERSION).map(State::readClusterVersion).orElse(ClusterVersion.INITIAL);
  }

  /** Decodes the {@link #CLUSTER_VERSION} row. */
  public static ClusterVersion readClusterVersion(Bytes row) {
    return Rows.parse(row, in -> ClusterVersion.ofStored(in.u16("cluster_version")));
  }

  /** The position of the last applied entry, or (0, 0) if there is none. */
  public LogPosition applied() {
    return lastApplied().position();
  }

  public AppliedEntry lastApplied() {
    return get(APPLIED).map(State::readLastApplied).orElse(AppliedEntry.NONE);
  }

  /** Decodes the position at the start of the {@link #APPLIED} row, and ignores the rest. */
  public static LogPosition readApplied(Bytes row) {
    return Rows.parse(
        row.prefix(2 * Long.BYTES), in -> new LogPosition(in.u64("term"), in.u64("index")));
  }

  /** Decodes the {@link #APPLIED} row. */
  public static AppliedEntry readLastApplied(Bytes row) {
    return Rows.parse(
        row,
        in -> {
          LogPosition position = new LogPosition(in.u64("term"), in.u64("index"));
          long digest = in.u64("digest");
          boolean hasLineage = in.remaining() > 0;
          long lineage = hasLineage ? in.u64("lineage") : 0;
          in.require(hasLineage == (lineage != 0), "A stored lineage must not be 0.");
          return new AppliedEntry(position, digest, lineage);
        });
  }

  /** The {@link StateDigest} as of the last applied entry. */
  public long digest() {
    return lastApplied().digest();
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    rows.scan(from, visitor);
  }

  @Override
  public void scanRange(Bytes from, Bytes to, BiPredicate<Bytes, Bytes> visitor) {
    rows.scanRange(from, to, visitor);
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    return rows.get(key);
  }

  /** Reads and decodes a row. */
  public <T> Optional<T> get(Bytes key, Function<ByteReader, T> parser) {
    return get(key).map(row -> Rows.parse(row, parser));
  }

  /** Reads a row that holds one number. A missing row counts as 0. */
  public long counter(Bytes key) {
    return get(key).map(Rows::number).orElse(0L);
  }

  /**
   * Decodes a page of the rows with a key prefix, from a key onward.
   *
   * @param limit the maximum number of rows, at least 1
   * @param decoder receives the key without the prefix, and the row
   */
  public <T> StatePage<T> page(
      Bytes prefix, Bytes from, int limit, BiFunction<Bytes, Bytes, T> decoder) {
    return page(prefix, from, limit, key -> true, decoder);
  }

  /** Decodes a page as if only the rows whose keys pass a filter existed. */
  public <T> StatePage<T> page(
      Bytes prefix,
      Bytes from,
      int limit,
      Predicate<Bytes> filter,
      BiFunction<Bytes, Bytes, T> decoder) {
    var visitor =
        new BiPredicate<Bytes, Bytes>() {
          final List<T> items = new ArrayList<>();
          int bytes;
          boolean hasMore;

          @Override
          public boolean test(Bytes key, Bytes row) {
            if (!key.startsWith(prefix)) {
              return false;
            }
            if (!filter.test(key)) {
              return true;
            }
            if (items.size() == limit || bytes >= StatePage.MAX_BYTES) {
              hasMore = true;
              return false;
            }
            items.add(decoder.apply(key.suffix(prefix.length()), row));
            bytes += key.length() + row.length();
            return true;
          }
        };
    scan(from, visitor);
    return new StatePage<>(visitor.items, visitor.hasMore);
  }

  /**
   * Decodes all rows with a key prefix. It reads one page at a time, as the stream is consumed.
   *
   * @param decoder receives the key without the prefix, and the row
   */
  public <T> Stream<T> all(Bytes prefix, BiFunction<Bytes, Bytes, T> decoder) {
    record Row(Bytes suffix, Bytes value) {}
    Function<Row, Bytes> next = row -> Rows.successor(prefix.concat(row.suffix()));
    return StatePage.<Row>all(
            last -> page(prefix, last.map(next).orElse(prefix), StatePage.MAX_ITEMS, Row::new))
        .flatMap(List::stream)
        .map(row -> decoder.apply(row.suffix(), row.value()));
  }

  /** Lists {@linkplain #all all} names in a table whose keys are a prefix and a name. */
  public Stream<String> names(Bytes prefix) {
    return all(prefix, (name, row) -> Rows.string(name));
  }

  /** A view that reports each lookup, whether or not the row exists. Scans are not reported. */
  public State observedBy(BiConsumer<Bytes, Optional<Bytes>> observer) {
    return new State(
        new OrderedBytes() {
          @Override
          public Optional<Bytes> get(Bytes key) {
            Optional<Bytes> row = rows.get(key);
            observer.accept(key, row);
            return row;
          }

          @Override
          public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
            rows.scan(from, visitor);
          }
        },
        slices);
  }
}

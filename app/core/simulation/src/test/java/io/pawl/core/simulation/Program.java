// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.Codec;
import io.pawl.core.KeyRange;
import io.pawl.core.Row;
import io.pawl.core.Table;
import io.pawl.core.Transaction;
import io.pawl.core.View;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Tuple;

/// The function of a random call, which can run on the database and on a sorted map.
///
/// @param fails whether it throws after its last operation
record Program(Mode mode, List<Operation> operations, boolean fails) {
  private static final List<Table<Integer, Integer>> TABLES =
      Stream.of("left", "right").map(name -> Table.of(name, Codec.INTEGER, Codec.INTEGER)).toList();

  /// Few keys, so that transactions often collide.
  private static final int KEYS_PER_TABLE = 3;

  private static final int PAGE_SIZE = 2;

  /// Looks up every row, lets others commit, and then scans both tables.
  static final Program READ_ALL =
      new Program(
          Mode.READ,
          Stream.concat(
                  keys().stream().map(key -> new Operation(Kind.GET, key)),
                  Stream.of(
                      new Operation(Kind.PAUSE, 0),
                      new Operation(Kind.SCAN, 0),
                      new Operation(Kind.SCAN_DOWN, 2 * KEYS_PER_TABLE - 1)))
              .toList(),
          false);

  /// The method of the database that gets the function.
  enum Mode {
    TRANSACT,
    READ,
    READ_STALE,
    WATCH
  }

  enum Kind {
    GET,
    PUT,
    REMOVE,
    SCAN,
    SCAN_DOWN,
    COUNT,
    /// Lets the cluster run for a moment.
    PAUSE
  }

  /// The key also selects the table. A scan reads one page, and starts at the key, as does a count.
  record Operation(Kind kind, int key) {
    /// Returns what it has observed.
    Object on(View view, int value, Runnable pause) {
      Table<Integer, Integer> table = TABLES.get(key / KEYS_PER_TABLE);
      KeyRange<Integer> all = KeyRange.all();
      return switch (kind) {
        case GET -> view.get(table, key);
        case REMOVE -> ((Transaction) view).remove(table, key);
        case SCAN -> view.scan(table, all.from(key), PAGE_SIZE).rows();
        case SCAN_DOWN -> view.scan(table, all.through(key).descending(), PAGE_SIZE).rows();
        case COUNT -> view.count(table, all.from(key));
        case PUT -> {
          ((Transaction) view).put(table, key, value);
          yield value;
        }
        case PAUSE -> {
          pause.run();
          yield kind;
        }
      };
    }

    Object on(NavigableMap<Integer, Integer> rows, int value) {
      int start = key - key % KEYS_PER_TABLE;
      NavigableMap<Integer, Integer> table =
          rows.subMap(start, true, start + KEYS_PER_TABLE, false);
      return switch (kind) {
        case GET -> Optional.ofNullable(table.get(key));
        case REMOVE -> table.remove(key) != null;
        case SCAN -> firstPage(table.tailMap(key, true));
        case SCAN_DOWN -> firstPage(table.headMap(key, true).descendingMap());
        case COUNT -> (long) table.tailMap(key, true).size();
        case PUT -> {
          table.put(key, value);
          yield value;
        }
        case PAUSE -> kind;
      };
    }

    private static List<Row<Integer, Integer>> firstPage(Map<Integer, Integer> rows) {
      return rows.entrySet().stream()
          .limit(PAGE_SIZE)
          .map(row -> new Row<>(row.getKey(), row.getValue()))
          .toList();
    }

    boolean writes() {
      return kind == Kind.PUT || kind == Kind.REMOVE;
    }

    @Override
    public String toString() {
      return kind + " " + key;
    }
  }

  static Arbitrary<Program> any() {
    Arbitrary<Operation> operations =
        Combinators.combine(
                Arbitraries.frequency(
                    Tuple.of(4, Kind.GET),
                    Tuple.of(7, Kind.PUT),
                    Tuple.of(2, Kind.REMOVE),
                    Tuple.of(2, Kind.SCAN),
                    Tuple.of(2, Kind.SCAN_DOWN),
                    Tuple.of(1, Kind.COUNT),
                    Tuple.of(1, Kind.PAUSE)),
                Arbitraries.of(keys()))
            .as(Operation::new);
    return Combinators.combine(
            Arbitraries.of(Mode.class),
            operations.list().ofMinSize(1).ofMaxSize(4),
            Arbitraries.frequency(Tuple.of(9, false), Tuple.of(1, true)))
        .as(Program::of);
  }

  /// Only a transaction can write, and an exception would end a watch.
  private static Program of(Mode preferred, List<Operation> operations, boolean fails) {
    Mode mode = operations.stream().anyMatch(Operation::writes) ? Mode.TRANSACT : preferred;
    return new Program(mode, operations, fails && mode != Mode.WATCH);
  }

  Program in(Mode other) {
    return new Program(other, operations, fails);
  }

  boolean writes() {
    return operations.stream().anyMatch(Operation::writes);
  }

  private static List<Integer> keys() {
    return IntStream.range(0, TABLES.size() * KEYS_PER_TABLE).boxed().toList();
  }
}

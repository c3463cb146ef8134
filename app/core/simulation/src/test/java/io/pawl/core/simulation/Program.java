// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import io.pawl.core.Codec;
import io.pawl.core.KeyRange;
import io.pawl.core.Row;
import io.pawl.core.Table;
import io.pawl.core.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Tuple;

/**
 * The function of a random transaction, which can run on the database and on a sorted map.
 *
 * @param fails whether it throws after its last operation
 */
record Program(List<Operation> operations, boolean fails) {
  private static final List<Table<Integer, Integer>> TABLES =
      Stream.of("left", "right").map(name -> Table.of(name, Codec.INTEGER, Codec.INTEGER)).toList();

  /** Few keys, so that transactions often collide. */
  private static final int KEYS_PER_TABLE = 3;

  private static final int PAGE_SIZE = 2;

  static final Program READ_ALL =
      new Program(keys().stream().map(key -> new Operation(Kind.GET, key)).toList(), false);

  enum Kind {
    GET,
    PUT,
    REMOVE,
    SCAN
  }

  /** The key also selects the table. A scan reads one page, starting there. */
  record Operation(Kind kind, int key) {
    /** Returns what it has observed. */
    Object on(Transaction tx, int value) {
      Table<Integer, Integer> table = TABLES.get(key / KEYS_PER_TABLE);
      return switch (kind) {
        case GET -> tx.get(table, key);
        case REMOVE -> tx.remove(table, key);
        case SCAN -> tx.scan(table, KeyRange.<Integer>all().from(key), PAGE_SIZE).rows();
        case PUT -> {
          tx.put(table, key, value);
          yield value;
        }
      };
    }

    Object on(SortedMap<Integer, Integer> rows, int value) {
      int endOfTable = key - key % KEYS_PER_TABLE + KEYS_PER_TABLE;
      return switch (kind) {
        case GET -> Optional.ofNullable(rows.get(key));
        case REMOVE -> rows.remove(key) != null;
        case SCAN ->
            rows.subMap(key, endOfTable).entrySet().stream()
                .limit(PAGE_SIZE)
                .map(row -> new Row<>(row.getKey(), row.getValue()))
                .toList();
        case PUT -> {
          rows.put(key, value);
          yield value;
        }
      };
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
                    Tuple.of(2, Kind.GET),
                    Tuple.of(3, Kind.PUT),
                    Tuple.of(1, Kind.REMOVE),
                    Tuple.of(2, Kind.SCAN)),
                Arbitraries.of(keys()))
            .as(Operation::new);
    return Combinators.combine(
            operations.list().ofMinSize(1).ofMaxSize(4),
            Arbitraries.frequency(Tuple.of(9, false), Tuple.of(1, true)))
        .as(Program::new);
  }

  boolean writes() {
    return operations.stream().anyMatch(it -> it.kind() == Kind.PUT || it.kind() == Kind.REMOVE);
  }

  private static List<Integer> keys() {
    return IntStream.range(0, TABLES.size() * KEYS_PER_TABLE).boxed().toList();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.Bytes;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads raw rows, so that the model also detects the ones that no production listing shows. */
public final class Tables {
  private Tables() {}

  /** A mutable copy of the rows whose keys start with a prefix. */
  static Map<Bytes, Bytes> rows(OrderedBytes store, String prefix) {
    Bytes start = Bytes.utf8(prefix);
    Map<Bytes, Bytes> rows = new TreeMap<>();
    store.scan(start, (key, row) -> key.startsWith(start) && rows.put(key, row) == null);
    return rows;
  }

  /** The number of versions of values that are counted under each key. */
  public static SortedMap<DekId, Long> valueVersionsByKey(OrderedBytes store) {
    String prefix = "!count|";
    SortedMap<DekId, Long> counts = new TreeMap<>();
    rows(store, prefix)
        .forEach(
            (key, row) ->
                counts.put(
                    Rows.parse(key.suffix(prefix.length()), in -> new DekId(in.u32("dek_id"))),
                    Rows.number(row)));
    return counts;
  }

  /** Returns the rows under a prefix except their counter, and checks that it holds their size. */
  static Map<Bytes, Bytes> countedRows(State state, String prefix, String counter) {
    Map<Bytes, Bytes> rows = rows(state, prefix);
    rows.remove(Bytes.utf8(counter));
    assertThat(state.counter(Bytes.utf8(counter)))
        .as(counter)
        .isEqualTo(
            rows.entrySet().stream()
                .mapToLong(row -> row.getKey().length() + row.getValue().length())
                .sum());
    return rows;
  }
}

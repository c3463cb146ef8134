// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.KeyRange;
import io.pawl.core.Table;
import io.pawl.core.View;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/// A blocking service that caches all prices with a watch. So that a caller sees its own change at
/// once, it also updates the cache after each commit.
///
/// Its bug is that this update ignores the versions, and so can replace a newer price.
final class PriceList {
  private static final Table<String, Price> PRICES =
      Table.of("price", Codec.UTF_8, Codec.record(Price.class));

  private final Database database;
  private final boolean hasBug;
  private final Map<String, Price> cache = new TreeMap<>();

  record Price(int cents, long version) {}

  record Change(String product, int cents) {
    @Override
    public String toString() {
      return "SET %s %s".formatted(product, cents);
    }
  }

  private PriceList(Database database, boolean hasBug) {
    this.database = database;
    this.hasBug = hasBug;
    database.watch(PriceList::prices, prices -> prices.forEach(this::cacheIfNewer));
  }

  private static Map<String, Price> prices(View view) {
    Map<String, Price> prices = new TreeMap<>();
    view.scan(PRICES, KeyRange.all()).forEach(row -> prices.put(row.key(), row.value()));
    return prices;
  }

  private long apply(Change change) {
    Price price =
        database.transact(tx -> {
          long version = tx.get(PRICES, change.product()).map(Price::version).orElse(0L);
          Price next = new Price(change.cents(), version + 1);
          tx.put(PRICES, change.product(), next);
          return next;
        });
    if (hasBug) {
      cache.put(change.product(), price);
    } else {
      cacheIfNewer(change.product(), price);
    }
    return price.version();
  }

  private void cacheIfNewer(String product, Price price) {
    cache.merge(product, price, (old, _) -> price.version() > old.version() ? price : old);
  }

  // The property that its author would write.

  static Arbitrary<Scenario<Change>> scenarios() {
    return Scenario.of(
        Combinators.combine(
                Arbitraries.of("tea", "coffee", "milk"), Arbitraries.integers().between(1, 99))
            .as(Change::new));
  }

  static void check(Scenario<Change> scenario, boolean hasBug) {
    Instances<PriceList> lists = Instances.of(db -> new PriceList(db, hasBug));
    Simulation.of(3)
        .hosting(lists)
        .onceSettled(cluster -> {
          Map<String, Price> stored = cluster.database().read(PriceList::prices);
          lists.all().forEach(it -> assertThat(it.cache).as("Cached prices").isEqualTo(stored));
        })
        .run(scenario, (db, change) -> lists.on(db).apply(change), (_, _) -> {});
  }
}

// SPDX-License-Identifier: Apache-2.0
package example.cards;

import static example.cards.Refusal.Reason.INVALID;
import static example.cards.Refusal.require;

import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.Table;
import io.pawl.core.Watch;

/// The default length of a listing: a setting that is stored once, and that every instance keeps in
/// memory. An instance uses the default until its node has first caught up. During an outage, it
/// keeps the last value that it has seen. Neither does harm for this setting. If the watch fails,
/// the node's health has a warning.
final class PageSize implements AutoCloseable {
  private static final Table<String, Integer> SETTINGS =
      Table.of("setting", Codec.UTF_8, Codec.INTEGER);
  private static final String NAME = "page-size";
  private static final int DEFAULT = 100;

  private final Database database;
  private final Watch watch;
  private volatile int current = DEFAULT;

  PageSize(Database database) {
    this.database = database;
    this.watch =
        database.watch(view -> view.get(SETTINGS, NAME).orElse(DEFAULT), size -> current = size);
  }

  int get() {
    return current;
  }

  void set(int size) {
    database.run(tx -> {
      require(size >= 1 && size <= 1000, INVALID, "Set a size from 1 to 1000.");
      tx.put(SETTINGS, NAME, size);
    });
  }

  @Override
  public void close() {
    watch.close();
  }
}

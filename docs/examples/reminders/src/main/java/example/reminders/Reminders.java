// SPDX-License-Identifier: Apache-2.0
package example.reminders;

import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.KeyRange;
import io.pawl.core.Pair;
import io.pawl.core.Table;
import io.pawl.core.Transaction;
import io.pawl.core.View;
import io.pawl.core.Watch;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.LongConsumer;

record Reminders(Database database) {
  record Reminder(String text, Instant due) {}

  static final Table<UUID, Reminder> REMINDERS =
      Table.of("reminder", Codec.UUID, Codec.record(Reminder.class));

  /// An index. Only its keys matter.
  static final Table<Pair<Instant, UUID>, String> BY_DUE =
      Table.of("reminder-by-due", Codec.pair(Codec.INSTANT, Codec.UUID), Codec.UTF_8);

  void save(UUID id, Reminder reminder) {
    database.run(tx -> save(tx, id, reminder));
  }

  private static void save(Transaction tx, UUID id, Reminder reminder) {
    tx.get(REMINDERS, id).ifPresent(old -> tx.remove(BY_DUE, Pair.of(old.due(), id)));
    tx.put(REMINDERS, id, reminder);
    tx.put(BY_DUE, Pair.of(reminder.due(), id), "");
  }

  List<String> dueBefore(Instant time) {
    return database.read(view -> dueBefore(view, time));
  }

  private static List<String> dueBefore(View view, Instant time) {
    return view.stream(BY_DUE, KeyRange.withFirstIn(KeyRange.<Instant>all().before(time)))
        .map(row -> view.get(REMINDERS, row.key().second()).orElseThrow().text())
        .toList();
  }

  Watch watchCount(LongConsumer display) {
    return database.watch(view -> view.count(REMINDERS, KeyRange.all()), display::accept);
  }
}

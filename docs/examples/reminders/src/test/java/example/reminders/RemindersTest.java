// SPDX-License-Identifier: Apache-2.0
package example.reminders;

import static org.assertj.core.api.Assertions.assertThat;

import example.reminders.Reminders.Reminder;
import io.pawl.core.Watch;
import io.pawl.core.simulation.TestDatabase;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class RemindersTest {
  static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");

  @AutoClose final TestDatabase pawl = TestDatabase.start();
  final Reminders reminders = new Reminders(pawl.database());
  final UUID id = UUID.randomUUID();

  @Test
  void a_postponed_reminder_is_due_only_at_its_new_time() {
    reminders.save(id, new Reminder("Lunch", NOON));
    reminders.save(id, new Reminder("Lunch", NOON.plusSeconds(60)));

    assertThat(reminders.dueBefore(NOON.plusSeconds(1))).isEmpty();
    assertThat(reminders.dueBefore(NOON.plusSeconds(61))).containsExactly("Lunch");
  }

  @Test
  @Timeout(60)
  void a_watch_sees_a_new_reminder() throws InterruptedException {
    BlockingQueue<Long> counts = new LinkedBlockingQueue<>();
    try (Watch watch = reminders.watchCount(counts::add)) {
      assertThat(counts.take()).isZero();
      reminders.save(id, new Reminder("Lunch", NOON));
      assertThat(counts.take()).isOne();
    }
  }
}

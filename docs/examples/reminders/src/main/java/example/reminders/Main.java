// SPDX-License-Identifier: Apache-2.0
package example.reminders;

import example.reminders.Reminders.Reminder;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.UUID;

final class Main {
  void main(String[] args) {
    NodeBuilder builder = Node.builder().data(Path.of("data")).kek(KekSource.file(Path.of("kek")));
    try (Node node = builder.start()) {
      Reminders reminders = new Reminders(node.database());
      switch (args[0]) {
        case "add" -> reminders.save(UUID.randomUUID(), new Reminder(args[1], Instant.now()));
        case "due" -> IO.println(reminders.dueBefore(Instant.now()));
        case "backup" -> node.backUp(Path.of(args[1]));
        default -> throw new IllegalArgumentException("Use add TEXT, due, or backup FILE.");
      }
    }
  }
}

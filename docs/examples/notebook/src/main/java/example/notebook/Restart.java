// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.core.Database;
import io.pawl.core.Member;
import io.pawl.core.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Restarts the cluster after [Main] has crashed and n3 has lost its disk, and rekeys it.
final class Restart {
  void main(String[] args) {
    Path directory = Path.of(args[0]);
    // A real deployment keeps the ID in its configuration.
    String id = Node.databaseIdOf(directory.resolve("n1")).orElseThrow();
    try (Node n1 = Main.start(1, "rocksdb", directory, id);
        Node n2 = Main.start(2, "mvstore", directory, id);
        Node n3 = Main.start(3, "mvstore", directory, id)) {
      List.of(n1, n2).forEach(node -> node.awaitReady(Duration.ofMinutes(2)));
      // Only an operator can know that a disk is lost, so a real application never does this by
      // itself.
      removeMember("n3", n1.database());
      n3.awaitReady(Duration.ofMinutes(2));
      IO.println("n3 read the note: " + spareKey(n3));

      new Notebook(n2.database()).write("bicycle lock", "1729");
      IO.println("n2 wrote another note");

      n1.database().keys().rekey();
      IO.println("n1 replaced every key, and every member erased its old files");
      IO.println("n1 read the note: " + spareKey(n1));
    }
  }

  private static void removeMember(String name, Database database) {
    Member lost =
        database.members().stream()
            .filter(member -> member.name().equals(name))
            .findFirst()
            .orElseThrow();
    database.removeMember(lost.id());
  }

  private static String spareKey(Node member) {
    return new Notebook(member.database()).read("spare key").orElseThrow();
  }
}

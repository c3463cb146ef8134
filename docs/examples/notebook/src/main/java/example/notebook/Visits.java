// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.Table;
import java.nio.file.Path;
import java.util.List;

public final class Visits {
  static final Table<String, Long> VISITS = Table.of("visit", Codec.UTF_8, Codec.LONG);

  static long visit(Database database, String page) {
    return database
        .blocking()
        .transact(tx -> {
          long count = tx.get(VISITS, page).orElse(0L) + 1;
          tx.put(VISITS, page, count);
          return count;
        });
  }

  public static void main(String[] args) {
    Path kek = Path.of("kek"); // The data is unreadable without this key.
    NodeBuilder builder = Node.builder().data(Path.of("data")).kek(KekSource.file(kek));
    builder.store(System.getProperty("store", "mvstore"));
    if (List.of(args).contains("create")) { // Only once. Starting never creates a database.
      KekSource.generate(kek);
      builder.create();
    }
    try (Node node = builder.start()) {
      System.out.println("Visit " + visit(node.database(), "home"));
    }
  }
}

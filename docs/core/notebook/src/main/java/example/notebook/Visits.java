// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.core.Codec;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.Table;
import io.pawl.core.Transaction;
import java.nio.file.Path;
import java.util.List;

public final class Visits {
  static final Table<String, Long> VISITS = Table.of("visit", Codec.UTF_8, Codec.LONG);

  public static void main(String[] args) {
    Path kek = Path.of("kek"); // The data is unreadable without this key.
    NodeBuilder builder = Node.builder().data(Path.of("data")).kek(KekSource.file(kek));
    builder.store(System.getProperty("store", "mvstore"));
    if (List.of(args).contains("create")) { // Only once. Starting never creates a database.
      KekSource.generate(kek);
      builder.create();
    }
    try (Node node = builder.start()) {
      System.out.println("Visit " + node.database().transact(Visits::increment).join());
    }
  }

  static long increment(Transaction tx) {
    long count = tx.get(VISITS, "home").orElse(0L) + 1;
    tx.put(VISITS, "home", count);
    return count;
  }
}

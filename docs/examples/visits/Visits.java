// SPDX-License-Identifier: Apache-2.0
import io.pawl.core.Codec;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.Table;

static final Table<String, Long> VISITS = Table.of("visit", Codec.UTF_8, Codec.LONG);

void main(String[] args) {
  Path kek = Path.of("kek"); // The data is unreadable without this key.
  var builder = Node.builder().data(Path.of("data")).kek(KekSource.file(kek)).store(args[0]);
  if (List.of(args).contains("create")) { // Only once. Starting never creates a database.
    KekSource.generate(kek);
    builder.create();
  }
  try (Node node = builder.start()) {
    long visits =
        node.database()
            .transact(tx -> {
              long count = tx.get(VISITS, "home").orElse(0L) + 1;
              tx.put(VISITS, "home", count);
              return count;
            });
    IO.println("Visit " + visits);
  }
}

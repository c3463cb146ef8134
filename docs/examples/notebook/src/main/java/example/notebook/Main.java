// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Starts three members, replicates a note, and crashes.
final class Main {
  void main(String[] args) {
    Path directory = Path.of(args[0]);
    KekSource.generate(directory.resolve("kek"));
    String id = member(1, "rocksdb", directory).create();
    try (Node n1 = start(1, "rocksdb", directory, id);
        Node n2 = start(2, "mvstore", directory, id);
        Node n3 = start(3, "rocksdb", directory, id)) {
      List.of(n1, n2, n3).forEach(node -> node.awaitReady(Duration.ofMinutes(2)));

      new Notebook(n2.database()).write("spare key", "under the mat");
      new Notebook(n2.database()).write("spare key", "under the mat");
      IO.println("n2 wrote the same note twice");
      boolean isChanged =
          new Notebook(n3.database())
              .compareAndSet("spare key", "under the mat", "under the third flowerpot");
      IO.println("n3 changed it with a compare-and-set: " + isChanged);
      IO.println("n1 read it: " + new Notebook(n1.database()).read("spare key").orElseThrow());

      // Like kill -9, this closes no node and runs no shutdown hook.
      Runtime.getRuntime().halt(0);
    }
  }

  static Node start(int number, String engine, Path directory, String id) {
    Node node = member(number, engine, directory).database(id).start();
    IO.println("n%s started on %s".formatted(number, engine));
    return node;
  }

  private static NodeBuilder member(int number, String engine, Path directory) {
    return Node.builder()
        .name("n" + number)
        .data(directory.resolve("n" + number))
        .kek(KekSource.file(directory.resolve("kek")))
        .store(engine)
        .listen("127.0.0.1:720" + number, "127.0.0.1:721" + number)
        .peers("127.0.0.1:7211", "127.0.0.1:7212", "127.0.0.1:7213")
        // This demonstration stores nothing of value. A real cluster calls tls(...), as Shell does.
        .allowAnyLocalUserToDestroyData();
  }
}

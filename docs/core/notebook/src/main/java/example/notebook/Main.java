// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.domain.fault.Fault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** Starts three members, replicates a note, provokes every outcome of the registry, and crashes. */
public final class Main {
  private static final String WRITER = "alpha";

  /** Hashes to the same 16-bit slot as {@link #WRITER}. */
  private static final String COLLIDING_WRITER = "beta-40308";

  private Main() {}

  public static void main(String[] args) {
    Path directory = Path.of(args[0]);
    KekSource.generate(directory.resolve("kek"));
    String id = member(1, "rocksdb", directory).create();
    try (Node n1 = start(1, "rocksdb", directory, id);
        Node n2 = start(2, "mvstore", directory, id);
        Node n3 = start(3, "rocksdb", directory, id)) {
      List.of(n1, n2, n3).forEach(node -> node.awaitReady(Duration.ofMinutes(2)));

      new Notebook(n2.database()).write("spare key", "under the mat").join();
      new Notebook(n2.database()).write("spare key", "under the mat").join();
      System.out.println("n2 wrote the same note twice");
      new Notebook(n3.database())
          .compareAndSet("spare key", "under the mat", "under the third flowerpot")
          .join();
      System.out.println("n3 changed it with a compare-and-set");
      System.out.println(
          "n1 read it: " + new Notebook(n1.database()).read("spare key").join().orElseThrow());

      System.out.printf("%nscenario        writer       epoch  incarnation  result%n");
      register(n1, "first start", WRITER, 0, 1);
      register(n2, "restart", WRITER, 1, 2);
      register(n3, "lost response", WRITER, 1, 2);
      register(n1, "cloned machine", WRITER, 1, 3);
      register(n2, "restored disk", WRITER, 0, 4);
      register(n3, "hash collision", COLLIDING_WRITER, 0, 5);

      // Like kill -9, this closes no node and runs no shutdown hook.
      Runtime.getRuntime().halt(0);
    }
  }

  static Node start(int number, String engine, Path directory, String id) {
    Node node = member(number, engine, directory).database(id).start();
    System.out.printf("n%s started on %s%n", number, engine);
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
        .allowAnyLocalUserToReadKeysAndDeleteRows();
  }

  private static void register(
      Node member, String scenario, String writer, int epoch, int incarnation) {
    String result = tryToRegister(member, writer, epoch, incarnation);
    System.out.printf("%-15s %-12s %-6s %-12s %s%n", scenario, writer, epoch, incarnation, result);
  }

  /** Real writers generate random incarnations. Small numbers are easier to follow. */
  static String tryToRegister(Node member, String writer, int epoch, int incarnation) {
    return member
        .database()
        .keys()
        .registerWriter(writer, epoch, new UUID(0, incarnation))
        .thenApply(accepted -> accepted.name())
        .exceptionally(refusal -> ((Fault) refusal.getCause()).sentinel().name())
        .join();
  }
}

// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.adapters.mvstore.MvEngine;
import io.pawl.adapters.rocksdb.RocksEngine;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.registry.Register;
import io.pawl.domain.writer.Incarnation;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.NodeName;
import io.pawl.domain.writer.Registration;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Starts three members, replicates a note, and provokes every outcome of the writer registry. */
public final class Main {
  private static final String WRITER = "alpha";

  /** Hashes to the same 16-bit slot as {@link #WRITER}. */
  private static final String COLLIDING_WRITER = "beta-40308";

  private Main() {}

  public static void main(String[] args) throws IOException {
    Path directory = Files.createTempDirectory(Path.of("target"), "cluster-");
    try (LocalCluster cluster = new LocalCluster(directory)) {
      Notebook n1 = start(cluster, "n1", new RocksEngine());
      Notebook n2 = start(cluster, "n2", new MvEngine());
      Notebook n3 = start(cluster, "n3", new RocksEngine());

      n2.write("spare key", "under the third flowerpot");
      System.out.println("n2 wrote a note");
      System.out.println("n3 read it: " + n3.read("spare key"));

      System.out.printf("%nscenario        writer       epoch  incarnation  result%n");
      register(n1, "first start", WRITER, 0, 1);
      register(n2, "restart", WRITER, 1, 2);
      register(n3, "lost response", WRITER, 1, 2);
      register(n1, "cloned machine", WRITER, 1, 3);
      register(n2, "restored disk", WRITER, 0, 4);
      register(n3, "hash collision", COLLIDING_WRITER, 0, 5);
    }
  }

  private static Notebook start(LocalCluster cluster, String name, Engine engine)
      throws IOException {
    Notebook member = cluster.start(new NodeName(name), engine);
    System.out.printf("%s started on %s%n", name, engine.name());
    return member;
  }

  /** Real writers generate random incarnations. Small numbers are easier to follow. */
  private static void register(
      Notebook member, String scenario, String writer, int epoch, int incarnation) {
    Registration registration =
        new Registration(
            member.awaitActiveKey(),
            NodeId.of(new NodeName(writer)),
            new LocalEpoch(epoch),
            new Incarnation.Present(0, incarnation));
    String result = resultOf(member, new Register(registration));
    System.out.printf("%-15s %-12s %-6s %-12s %s%n", scenario, writer, epoch, incarnation, result);
  }

  private static String resultOf(Notebook member, Register command) {
    try {
      return member.submit(() -> command).registration().orElseThrow().effect().name();
    } catch (Fault fault) {
      return fault.sentinel().name();
    }
  }
}

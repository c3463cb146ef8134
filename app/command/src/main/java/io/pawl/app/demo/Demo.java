// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import static com.google.common.base.Preconditions.checkState;

import io.pawl.core.DataKey.Purpose;
import io.pawl.core.Node;
import io.pawl.domain.registry.NodeName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Shows an attack on a repeated nonce, how the writer registry prevents it, and what the cluster
 * behind the registry survives. Every result comes from the run, which fails if a defense does.
 */
public final class Demo {
  private static final NodeName WRITER = new NodeName("alpha");

  private Demo() {}

  /** Runs the demo on a temporary cluster. */
  public static void play(Shell shell, Consumer<Line> listener) throws IOException {
    Transcript transcript = new Transcript(listener);
    AtomicBoolean isInterrupted = new AtomicBoolean();
    try (DemoCluster cluster = new DemoCluster()) {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUp(cluster, isInterrupted)));
      transcript.heading("1. The attack: a writer keeps its AES-GCM counter in a file");
      attack(CounterWriter.create(WRITER, cluster.home().path()), transcript);

      transcript.heading("2. The defense: the same writer takes its epochs from Pawl's registry");
      cluster.start();
      defend(CounterWriter.create(WRITER, cluster.home().path()), cluster.node("n1"), transcript);
      Operator operator = new Operator(shell, cluster);
      showRegistry(operator, cluster.node("n1"), transcript);

      transcript.heading("3. The cluster behind the registry: an application on Pawl");
      new ClusterTour(cluster, operator, transcript).play();
    } catch (IOException | RuntimeException e) {
      if (isInterrupted.get()) {
        return; // The shutdown hook has closed the cluster, which is no failure of a defense.
      }
      throw e;
    }
    transcript.heading("What to try next");
    transcript.show("Study the design", "docs/guides/tutorial.md");
    transcript.show("Swap a storage engine", "docs/guides/add-a-storage-engine.md");
    transcript.show("Property-test an application", "docs/guides/property-test-an-application.md");
    transcript.show("Browse the documentation", "docs/README.md");
  }

  private static void cleanUp(DemoCluster cluster, AtomicBoolean isInterrupted) {
    isInterrupted.set(true);
    try {
      cluster.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void attack(CounterWriter writer, Transcript transcript) throws IOException {
    transcript.say("A nonce is slot | epoch | counter, and must never repeat under one key.");
    Attack.Startup trustTheFile =
        (event, started) ->
            transcript.show(event, "the file says: counter " + started.lastNonce().counter());
    checkState(new Attack(trustTheFile, transcript).afterRestore(writer), "The attack failed.");
  }

  private static void defend(CounterWriter writer, Node member, Transcript transcript)
      throws IOException {
    transcript.say(
        "The registry is replicated on %s members, and grants each epoch of a slot only once."
            .formatted(member.database().members().join().size()));
    RegisteredStartup startup = new RegisteredStartup(member, transcript);
    startup.startWithRetry(writer);
    Attack attack = new Attack(startup, transcript);
    checkState(!attack.afterRestore(writer), "A restore leaked the password.");
    transcript.skipLine();
    checkState(!attack.afterClone(writer), "A clone leaked the password.");
    transcript.skipLine();
    startup.collideWith(writer.name());
  }

  private static void showRegistry(Operator operator, Node member, Transcript transcript) {
    long key = member.database().keys().active(Purpose.RAFT).join();
    transcript.show(
        "$ pawl writers list",
        "%s has %s".formatted(WRITER.value(), operator.findWriter(WRITER, key)));
  }
}

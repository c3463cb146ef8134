// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import static com.google.common.base.Preconditions.checkState;
import static io.pawl.app.demo.Attack.WRITER;

import io.pawl.app.demo.Line.Tone;
import io.pawl.core.internal.node.directory.Engines;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.RegistrationOutcome;
import io.pawl.domain.registry.WriterKey;
import io.pawl.domain.registry.WriterRow;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.registry.Cluster;
import io.pawl.registry.ClusterKey;
import io.pawl.registry.RegistryMember;
import io.pawl.registry.Writer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/// The demo's first two parts, which run on the application in `app/registry`. They attack its
/// writer twice: first without the registry, and then with it.
final class RegistryTour implements Closeable {
  private static final List<String> ENGINES = List.of("rocksdb", "mvstore", "rocksdb");

  private final TemporaryHome home = TemporaryHome.create();
  private final List<RegistryMember> members = new CopyOnWriteArrayList<>();
  private final Transcript transcript;

  RegistryTour(Transcript transcript) {
    this.transcript = transcript;
  }

  /// Without a registry, the writer gets whichever epoch its file suggests.
  void attack() throws IOException {
    transcript.say("A nonce is slot | epoch | counter, and must never repeat under one key.");
    Path epochFile = home.path().resolve("unprotected.epoch");
    SecretKey key = new SecretKeySpec(new SystemEntropy().nextBytes(32).array(), "AES");
    Writer.start(WRITER, epochFile, key, trustTheFile("Start"));
    boolean leaked = new Attack(epochFile, key, this::trustTheFile, transcript).afterRestore();
    checkState(leaked, "The attack failed.");
  }

  /// Stands in for the registry, and grants every request.
  private Writer.Registry trustTheFile(String event) {
    return request -> {
      transcript.show(event, "the file says: use epoch " + request.epoch());
      return new RegistrationOutcome.Advanced(WriterRow.first(request));
    };
  }

  /// With the registry, a restore, a clone and a slot collision all fail to repeat a nonce.
  void defend() throws IOException {
    Cluster cluster = startCluster();
    transcript.say(
        "The registry is replicated on %s members, and grants each epoch of a slot only once."
            .formatted(members.size()));
    Path epochFile = home.path().resolve("protected.epoch");
    Writer.start(WRITER, epochFile, cluster.key().aes(), this::registerAndRetry);

    Attack attack = new Attack(epochFile, cluster.key().aes(), this::askTheRegistry, transcript);
    checkState(!attack.afterRestore(), "A restore leaked the password.");
    transcript.skipLine();
    checkState(!attack.afterClone(), "A clone leaked the password.");
    transcript.skipLine();
    collide();
    showRows(cluster);
  }

  private synchronized Cluster startCluster() throws IOException {
    checkState(home.exists(), "The tour has been closed.");
    Cluster cluster =
        Cluster.create(home.path().resolve("registry"), FreePorts.find(ENGINES.size()));
    for (RaftMember member : cluster.members()) {
      String engine = ENGINES.get(members.size());
      members.add(RegistryMember.start(cluster, member, Engines.named(engine)));
    }
    // A read waits for the first election, so that no registration needs a retry that is not shown.
    members.getFirst().find(writerKey());
    return cluster;
  }

  /// Ignores the first response, as if it had been lost.
  private RegistrationOutcome registerAndRetry(Registration request) {
    register("Start", request);
    return register("  Retry, as after a lost response", request);
  }

  /// Forwards a starting writer's requests to the registry. The first is labeled with the event.
  /// Any further request means that the first was refused, and is labeled as a recovery.
  private Writer.Registry askTheRegistry(String event) {
    AtomicReference<String> label = new AtomicReference<>(event);
    return request -> register(label.getAndSet("  Recover: skip the used epochs"), request);
  }

  private RegistrationOutcome register(String event, Registration request) {
    RegistrationOutcome outcome = members.getFirst().register(request);
    String text =
        "register epoch %s: %s".formatted(request.epoch(), outcome.getClass().getSimpleName());
    if (outcome instanceof RegistrationOutcome.Denied) {
      transcript.show(Tone.SAFE, event, text + ", refused");
    } else {
      transcript.show(event, text);
    }
    return outcome;
  }

  /// Registers another name with the same 16-bit slot. Finding one takes about 65,536 tries.
  private void collide() {
    NodeSlot slot = writerKey().slot();
    NodeName other =
        IntStream.iterate(0, n -> n + 1)
            .mapToObj(n -> new NodeName("beta-" + n))
            .filter(name -> NodeId.of(name).slot().equals(slot))
            .findFirst()
            .orElseThrow();
    Registration request =
        new Registration(
            ClusterKey.ID, NodeId.of(other), new LocalEpoch(1), new SystemEntropy().incarnation());
    RegistrationOutcome outcome =
        register("Start %s, also in slot %s".formatted(other.value(), slot), request);
    checkState(outcome instanceof RegistrationOutcome.Denied, "Two writers share slot %s.", slot);
  }

  private void showRows(Cluster cluster) {
    WriterKey key = writerKey();
    for (int i = 0; i < members.size(); i++) {
      WriterRow row = members.get(i).find(key).orElseThrow();
      transcript.show(
          "Read %s on %s".formatted(cluster.members().get(i).id(), ENGINES.get(i)),
          "%s has slot %s, epochs %s to %s"
              .formatted(WRITER.value(), key.slot(), row.firstEpoch(), row.lastEpoch()));
    }
  }

  private static WriterKey writerKey() {
    return new WriterKey(ClusterKey.ID, NodeId.of(WRITER).slot());
  }

  /// Stops the members in parallel, and deletes their data. A shutdown hook may call this too.
  @Override
  public synchronized void close() throws IOException {
    members.parallelStream().forEach(RegistryMember::close);
    home.close();
  }
}

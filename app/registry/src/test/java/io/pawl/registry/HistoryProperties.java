// SPDX-License-Identifier: Apache-2.0
package io.pawl.registry;

import static io.pawl.registry.Fixtures.CLUSTER;
import static io.pawl.registry.Fixtures.KEY;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pawl.adapters.mvstore.MvEngine;
import io.pawl.adapters.rocksdb.RocksEngine;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.AppliedEntry;
import io.pawl.domain.machine.Result;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.RegistrationOutcome;
import io.pawl.domain.registry.RegistrationResults;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.Applier;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;

/// Runs random histories through real writers, real appliers and both real engines. Every outcome
/// must be the one that a simple model predicts, and no nonce may occur twice.
///
/// The appliers cannot tell who calls their port, so this test delivers the entries itself. That is
/// much faster than an election, and lets jqwik repeat a history exactly while it shrinks it.
/// [RegistryMemberTest] covers Ratis.
final class HistoryProperties {

  /// jqwik shrinks an event toward the first one.
  enum Event {
    /// The writer starts or restarts, and encrypts.
    START,
    /// The writer starts, but each registration is committed twice, as after a lost response.
    RETRY,
    /// The writer's disk is copied, and both the original and the copy start.
    CLONE,
    /// The writer's disk returns to its last backup, or to being empty, and the writer starts.
    RESTORE,
    /// The writer's disk is copied, for a later restore.
    BACK_UP,
    /// The members reopen their stores, and receive the whole log again.
    RESTART_MEMBERS,
    /// The members lose their stores in a crash, and the log rebuilds them.
    CRASH_MEMBERS,
    /// Each member moves to the other engine, by way of a snapshot.
    SWAP_ENGINES
  }

  record Step(Event event, String writer) {
    @Override
    public String toString() {
      return switch (event) {
        case START, CLONE, RETRY, BACK_UP, RESTORE -> event + " " + writer;
        case RESTART_MEMBERS, CRASH_MEMBERS, SWAP_ENGINES -> event.name();
      };
    }
  }

  @Property(tries = 40, shrinking = ShrinkingMode.FULL)
  void no_nonce_is_used_twice(@ForAll("histories") List<Step> history) throws IOException {
    try (World world = new World()) {
      for (Step step : history) {
        world.play(step);
      }
    }
  }

  @Provide
  Arbitrary<List<Step>> histories() {
    Arbitrary<String> writers = Arbitraries.of("alpha", "bravo", Fixtures.IN_THE_SLOT_OF_ALPHA);
    return Combinators.combine(Arbitraries.of(Event.class), writers)
        .as(Step::new)
        .list()
        .ofMaxSize(25);
  }

  /// What the registry should do, with neither a store nor the domain's dispatch.
  private static final class Model {
    private final Map<NodeSlot, Registration> latestGrants = new HashMap<>();

    String predict(Registration request) {
      Registration latest = latestGrants.putIfAbsent(request.node().slot(), request);
      if (latest == null) {
        return "Inserted";
      } else if (latest.equals(request)) {
        return "Replayed";
      } else if (!latest.node().equals(request.node())) {
        return "SlotCollision";
      } else if (request.epoch().value() > latest.epoch().value()) {
        latestGrants.put(request.node().slot(), request);
        return "Advanced";
      }
      return request.epoch().equals(latest.epoch()) ? "Cloned" : "EpochRollback";
    }
  }

  /// The writers' disks, a log, and one member on each engine.
  private static final class World implements AutoCloseable {
    private final Path home = Files.createTempDirectory("pawl-registry");
    private final List<Replica> members =
        List.of(new Replica(home, new RocksEngine()), new Replica(home, new MvEngine()));
    private final List<Applier.Entry> log = new ArrayList<>();
    private final Model model = new Model();
    private final Set<Nonce> used = new HashSet<>();

    World() throws IOException {}

    void play(Step step) throws IOException {
      NodeName writer = new NodeName(step.writer());
      Path disk = home.resolve(step.writer());
      Path backup = home.resolve(step.writer() + ".backup");
      switch (step.event()) {
        case START -> start(writer, disk, this::register);
        case CLONE -> {
          Path clone = home.resolve(step.writer() + ".clone");
          copy(disk, clone);
          start(writer, disk, this::register);
          start(writer, clone, this::register);
        }
        case RETRY -> start(writer, disk, this::registerTwice);
        case BACK_UP -> copy(disk, backup);
        case RESTORE -> {
          copy(backup, disk);
          start(writer, disk, this::register);
        }
        case RESTART_MEMBERS -> members.forEach(member -> member.restart(log));
        case CRASH_MEMBERS -> {
          for (Replica member : members) {
            member.rebuild(log);
          }
        }
        case SWAP_ENGINES -> {
          for (Replica member : members) {
            member.swapEngine();
          }
        }
      }
    }

    private void start(NodeName name, Path epochFile, Writer.Registry registry) throws IOException {
      try {
        Writer writer = Writer.start(name, epochFile, KEY.aes(), registry);
        for (String message : List.of("one", "two")) {
          Nonce nonce = writer.encrypt(Bytes.utf8(message)).nonce();
          assertThat(used.add(nonce)).withFailMessage("A nonce was used twice: %s", nonce).isTrue();
        }
      } catch (Fault refusal) {
        assertThat(refusal.sentinel()).isEqualTo(CoreError.SLOT_TAKEN);
      }
    }

    private RegistrationOutcome registerTwice(Registration request) {
      register(request);
      return register(request);
    }

    /// Commits an entry, and checks what each member makes of it.
    private RegistrationOutcome register(Registration request) {
      Applier.Entry entry = Fixtures.entry(log.size() + 1, new Register(request));
      log.add(entry);
      String expected = model.predict(request);

      List<RegistrationOutcome> outcomes = new ArrayList<>();
      for (Replica member : members) {
        RegistryApplier applier = member.applier();
        Result result = applier.apply(entry).getFirst();
        RegistrationOutcome outcome =
            RegistrationResults.outcomeOf(
                result, () -> applier.find(request.rowKey()).orElseThrow());
        String actual = outcome.getClass().getSimpleName();
        assertThat(actual)
            .withFailMessage("The model expects %s, but the registry says %s", expected, actual)
            .isEqualTo(expected);
        outcomes.add(outcome);
      }
      assertThat(outcomes.getFirst())
          .as("the other engine's outcome")
          .isEqualTo(outcomes.getLast());
      return outcomes.getFirst();
    }

    private static void copy(Path from, Path to) throws IOException {
      Files.deleteIfExists(to);
      if (Files.exists(from)) {
        Files.copy(from, to);
      }
    }

    @Override
    public void close() throws IOException {
      members.forEach(Replica::close);
      MoreFiles.deleteRecursively(home, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  /// A member without its Raft log: a store, and the two classes that write to it.
  private static final class Replica {
    private Engine engine;
    private Path directory;
    private WriterRegistryStore store;

    Replica(Path home, Engine engine) throws IOException {
      this.engine = engine;
      this.directory = Files.createTempDirectory(home, engine.name());
      this.store = engine.open(directory);
    }

    RegistryApplier applier() {
      return new RegistryApplier(CLUSTER, store);
    }

    void restart(List<Applier.Entry> log) {
      store.close();
      store = engine.open(directory);
      assertThat(log)
          .as("results of entries that were applied before")
          .allMatch(entry -> applier().apply(entry).isEmpty());
    }

    void rebuild(List<Applier.Entry> log) throws IOException {
      replaceStore(engine);
      log.forEach(applier()::apply);
    }

    void swapEngine() throws IOException {
      if (applier().lastApplied().equals(AppliedEntry.NONE)) {
        return; // An empty store has no snapshot.
      }
      Path snapshot = Path.of(directory + ".snapshot");
      new RegistrySnapshots(CLUSTER, store, KEY).writeSnapshot(snapshot);
      replaceStore(engine instanceof RocksEngine ? new MvEngine() : new RocksEngine());
      new RegistrySnapshots(CLUSTER, store, KEY).readSnapshot(snapshot);
    }

    private void replaceStore(Engine next) throws IOException {
      store.close();
      engine = next;
      directory = Files.createTempDirectory(directory.getParent(), engine.name());
      store = engine.open(directory);
    }

    void close() {
      store.close();
    }
  }
}

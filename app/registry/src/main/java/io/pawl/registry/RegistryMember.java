// SPDX-License-Identifier: Apache-2.0
package io.pawl.registry;

import static com.google.common.base.Preconditions.checkState;
import static io.pawl.domain.fault.LogError.NO_LEADER;
import static io.pawl.domain.fault.LogError.OVERLOADED;

import com.google.common.base.Stopwatch;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.net.HostAndPort;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.adapters.ratis.RatisEngine;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Faults;
import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.RegistrationOutcome;
import io.pawl.domain.registry.RegistrationResults;
import io.pawl.domain.registry.WriterKey;
import io.pawl.domain.registry.WriterRow;
import io.pawl.ports.log.LogSettings;
import io.pawl.ports.log.MacOnlyCipher;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.support.DirectoryLock;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.FailStopStore;
import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One running member of the registry. It connects the log to an applier, and the applier to a
/// store, and it lets writers register. Thread-safe.
///
/// ```
///           propose            apply                    commit
/// register ---------> Ratis ---------> RegistryApplier --------> RocksDB or MVStore
/// ```
///
/// The log and its snapshots are the source of truth, and the store is only their outcome. A member
/// can therefore start on any engine, and the log fills in whatever that store lacks.
///
/// If the log cannot continue, the member *halts*: it closes itself, and calls throw the reason.
public final class RegistryMember implements Writer.Registry, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RegistryMember.class);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration RETRY_DELAY = Duration.ofMillis(50);

  private final RunningLog log;
  private final RegistryApplier applier;
  private final ResourceStack resources;

  /// Completes with the reason if the log cannot continue.
  private final CompletableFuture<Fault> halted;

  private volatile boolean isClosed;

  private RegistryMember(
      RunningLog log,
      RegistryApplier applier,
      ResourceStack resources,
      CompletableFuture<Fault> halted) {
    this.log = log;
    this.applier = applier;
    this.resources = resources;
    this.halted = halted;
  }

  /// Starts a member from its files. It can serve once a majority of the members is running.
  public static RegistryMember start(Cluster cluster, RaftMember self, Engine engine)
      throws IOException {
    ResourceStack resources = new ResourceStack();
    try {
      if (cluster.logOf(self).isErased()) {
        // A member that started with an empty log could help to elect a leader that lacks a
        // committed registration.
        throw LogError.VOTE_LOST.fault("The log of %s is missing.", self.id());
      }
      resources.add(DirectoryLock.acquire(cluster.directoryOf(self), "lock"));
      WriterRegistryStore store =
          resources.add(new FailStopStore(openStore(engine, cluster.directoryOf(self))));
      RegistryApplier applier = new RegistryApplier(cluster.id(), store);
      CompletableFuture<Fault> halted = new CompletableFuture<>();
      LogSettings settings =
          LogSettings.builder(self, cluster.logOf(self))
              .bind(HostAndPort.fromString(self.address()))
              .initialMembers(cluster.members())
              .build();
      RunningLog log =
          new RatisEngine()
              .start(
                  settings,
                  applier,
                  new RegistrySnapshots(cluster.id(), store, cluster.key()),
                  new MacOnlyCipher(cluster.key()),
                  fault -> halted.complete(withRegistryRemedy(fault, self)));
      resources.add(log);

      RegistryMember member = new RegistryMember(log, applier, resources, halted);
      halted.thenAccept(reason -> member.halt(self, reason));
      return member;
    } catch (IOException | RuntimeException e) {
      resources.closeAfter(e);
      if (e instanceof Fault fault) {
        throw withRegistryRemedy(fault, self);
      }
      throw e;
    }
  }

  /// Opens a member's store. If the engine does not trust its files, starts with an empty store.
  private static WriterRegistryStore openStore(Engine engine, Path member) throws IOException {
    Path directory = member.resolve("store-" + engine.name());
    DurableFile.createDirectories(directory);
    try {
      return engine.open(directory);
    } catch (Fault fault) {
      if (fault.sentinel() != StoreError.STORE_CORRUPTED) {
        throw fault;
      }
      // MVStore reports this after every crash.
      LOG.warn("Rebuilding the store from the snapshot and the log. {}", fault.detail());
      MoreFiles.deleteDirectoryContents(directory, RecursiveDeleteOption.ALLOW_INSECURE);
      return engine.open(directory);
    }
  }

  /// Appends a registration to the log, and waits until the registry has decided it.
  ///
  /// If the response is lost, nobody here knows whether the registration was committed, so it is
  /// proposed again. That is safe, because the registry recognizes a retry by its incarnation.
  @Override
  public RegistrationOutcome register(Registration registration) {
    // The log wants an id that is the same in every retry, which is what an incarnation is.
    Incarnation id = registration.incarnation();
    Proposal proposal =
        new Proposal(new RequestId(id.high(), id.low()), new Register(registration));
    Result result = retry(() -> log.propose(proposal), RegistryMember::isDecided);
    // The applier encoded the outcome as a result. A refusal lacks the row, so read it here.
    return RegistrationResults.outcomeOf(result, () -> find(registration.rowKey()).orElseThrow());
  }

  /// Whether the result is final. `NO_LEADER` and `OVERLOADED` come from the log, which has not
  /// appended the proposal.
  private static boolean isDecided(Result result) {
    return switch (result) {
      case Result.Done _ -> true;
      case Result.Refused(var reason, _) -> reason != NO_LEADER && reason != OVERLOADED;
      case Result.Unknown _ -> false;
    };
  }

  /// Waits until this member has applied every committed registration, and reads a slot's row.
  public Optional<WriterRow> find(WriterKey key) {
    retry(log::readBarrier, isCurrent -> isCurrent);
    return applier.find(key);
  }

  /// Replaces the log with a snapshot. The log also does so by itself when it has grown large.
  void compact() {
    log.compact();
  }

  /// Repeats a request to the log until it succeeds, for example through an election.
  @CanIgnoreReturnValue
  private <T> T retry(Supplier<CompletableFuture<T>> request, Predicate<T> hasSucceeded) {
    Stopwatch waiting = Stopwatch.createStarted();
    while (waiting.elapsed().compareTo(TIMEOUT) < 0) {
      if (halted.isDone()) {
        throw halted.join();
      }
      checkState(!isClosed, "This member has been closed.");
      T response = request.get().join();
      if (hasSucceeded.test(response)) {
        return response;
      }
      Uninterruptibles.sleepUninterruptibly(RETRY_DELAY);
    }
    String problem = log.problem().orElse("No leader has responded.");
    throw Faults.withRemedy(
        NO_LEADER.fault("Gave up after %s seconds. %s", TIMEOUT.toSeconds(), problem),
        "Check that two of the three members are running, and try again.");
  }

  /// Closes this member when its log cannot continue, for example because the applier has thrown.
  private void halt(RaftMember self, Fault reason) {
    LOG.error("{} has halted. {}", self.id(), reason.getMessage());
    try {
      close();
    } catch (RuntimeException e) {
      LOG.warn("{} could not close its files.", self.id(), e);
    }
  }

  /// Replaces a fault's advice with one that works here. The default remedies are written for the
  /// library, which can repair, replace and move its members.
  private static Fault withRegistryRemedy(Fault fault, RaftMember self) {
    String remedy =
        switch (fault.sentinel()) {
          case StoreError.STORE_CORRUPTED, LogError.STATE_MISMATCH ->
              "Move it out of the directory of %s, which rebuilds a missing store."
                  .formatted(self.id());
          case LogError.ADDRESS_UNAVAILABLE -> "Stop the process that is using the port.";
          case Sentinel damage when damage.kind() == Kind.CORRUPT ->
              "Leave %s off. The other two members are a majority.".formatted(self.id());
          default -> fault.remedy();
        };
    return Faults.withRemedy(fault, remedy);
  }

  /// Stops the log, and then closes the store.
  @Override
  public synchronized void close() {
    isClosed = true;
    resources.close();
  }
}

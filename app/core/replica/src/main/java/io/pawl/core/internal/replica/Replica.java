// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.Throwables;
import io.pawl.core.internal.replica.clock.TrustedClock;
import io.pawl.core.internal.replica.cluster.ClusterView;
import io.pawl.core.internal.replica.cluster.Freshness;
import io.pawl.core.internal.replica.jobs.Job;
import io.pawl.core.internal.replica.jobs.LeaderLoop;
import io.pawl.core.internal.replica.jobs.ResultExpiry;
import io.pawl.core.internal.replica.jobs.SingleFlight;
import io.pawl.core.internal.replica.jobs.Task;
import io.pawl.core.internal.replica.jobs.Threads;
import io.pawl.core.internal.replica.keys.Erasure;
import io.pawl.core.internal.replica.keys.KekRecording;
import io.pawl.core.internal.replica.keys.KeyGenerator;
import io.pawl.core.internal.replica.keys.KeyLifecycle;
import io.pawl.core.internal.replica.keys.RaftCipher;
import io.pawl.core.internal.replica.keys.Reencryption;
import io.pawl.core.internal.replica.keys.Rekey;
import io.pawl.core.internal.replica.keys.Retirement;
import io.pawl.core.internal.replica.keys.RingRotation;
import io.pawl.core.internal.replica.keys.StorageCipher;
import io.pawl.core.internal.replica.keys.StoreEraser;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.core.internal.replica.keys.WriterSessions;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.core.internal.replica.transaction.LocalTransactions;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingSlice;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.registry.RegistrySlice;
import io.pawl.domain.seal.Keystore;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.log.Applier;
import io.pawl.ports.log.LogCipher;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Peers;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.system.Entropy;
import io.pawl.ports.system.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member of an encrypted, replicated state machine: a store, a log, and the keys that protect
 * both. It works with any catalog that has the {@link RegistrySlice} and the {@link KeyRingSlice}.
 * It starts no thread and never waits for another member, so a simulation can run it. Thread-safe.
 *
 * <p>This class is for the wiring, and has operations that are unsafe on their own. Applications
 * use a {@code Database}.
 */
public final class Replica implements AutoCloseable {
  /** How often to call {@link #maintainKeys}. */
  public static final Duration KEY_CHECK_INTERVAL = Duration.ofMillis(100);

  private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

  private static final Duration JOB_INTERVAL = Duration.ofSeconds(1);

  private final Catalog catalog;
  private final Ports ports;
  private final Consumer<Throwable> onJobFailure;
  private final ResourceStack closeables;
  private final State stored;
  private final UnwrappedKeys keys;
  private final KeyGenerator generator;
  private final LocalTransactions transactions;
  private final StoreApplier applier;

  private final RaftCipher raftCipher;
  private final RunningLog log;
  private final Freshness freshness;
  private final WriterSessions sessions;
  private final StorageCipher cipher;
  private final ClusterView cluster;
  private final Erasure erasure;
  private final SingleFlight<Void> maintenance = new SingleFlight<>();
  private volatile boolean isFailing;

  /** The ports of a process. They are reused when a repair replaces the process's replica. */
  public record Ports(
      Kek kek, Peers peers, Entropy entropy, Scheduler scheduler, TrustedClock clock) {}

  /**
   * What a replica needs apart from its store and its log.
   *
   * @param name under which it registers its epochs
   * @param isFirstMember whether it initializes the cluster, as opposed to joining it
   * @param reservedBytes the disk space that snapshots must leave free for the log
   * @param beforeUpgrade receives each higher cluster version before the store does
   * @param status what it reports to the other members
   * @param onDamage runs whenever a stored envelope fails authentication
   * @param onJobFailure receives each failure of a job, before the job is retried
   */
  public record Settings(
      Catalog catalog,
      ClusterId cluster,
      NodeName name,
      boolean isFirstMember,
      Ports ports,
      long reservedBytes,
      Consumer<ClusterVersion> beforeUpgrade,
      Supplier<MemberStatus> status,
      StoreEraser storeEraser,
      Runnable onDamage,
      Consumer<Throwable> onJobFailure) {}

  /**
   * What the log needs from its replica.
   *
   * @param stored see {@link #storedState}
   * @param bootstraps whether the log starts a cluster, as opposed to waiting to be added to one
   * @param notReadyReason why this member must not be elected at the moment
   */
  public record LogContext(
      Applier applier,
      LogCipher cipher,
      State stored,
      boolean bootstraps,
      Supplier<Optional<String>> notReadyReason) {}

  /**
   * Starts a replica, which takes over the store. If that fails, the store is closed.
   *
   * @throws Fault if the keys cannot be unwrapped, or the log cannot start
   */
  public static Replica open(
      Settings settings, LocalStore store, Function<LogContext, RunningLog> startLog) {
    return ResourceStack.ownedBy(closeables -> new Replica(settings, store, startLog, closeables));
  }

  private Replica(
      Settings settings,
      LocalStore store,
      Function<LogContext, RunningLog> startLog,
      ResourceStack closeables) {
    this.closeables = closeables;
    closeables.add(store.rows());
    catalog = settings.catalog();
    ports = settings.ports();
    onJobFailure = settings.onJobFailure();
    stored = settings.catalog().state(store.rows());
    keys = closeables.add(new UnwrappedKeys(ports.kek(), new Keystore(settings.cluster())));
    Optional<KeyRing> ring = KeyTable.ring(stored);
    ring.ifPresent(keys::load);
    generator = new KeyGenerator(settings.name(), keys, ports.entropy(), ports.clock()::millis);
    transactions = closeables.add(new LocalTransactions(store, settings.name(), ports.scheduler()));
    applier =
        new StoreApplier(
            settings.catalog(),
            settings.cluster(),
            store,
            keys::find,
            settings.reservedBytes(),
            settings.beforeUpgrade(),
            transactions);

    raftCipher = RaftCipher.of(settings.catalog(), keys, stored);

    // Never bootstrap if the store has keys but no applied position: its cluster already exists.
    boolean bootstraps =
        settings.isFirstMember() && (ring.isEmpty() || applier.applied().index() > 0);
    if (bootstraps && ring.isEmpty()) {
      raftCipher.offer(generator.bootstrap(stored));
    }
    log =
        closeables.add(
            startLog.apply(
                new LogContext(applier, raftCipher, stored, bootstraps, this::notReadyReason)));
    freshness = new Freshness(log, applier::revision, ports.scheduler());
    sessions = new WriterSessions(settings.name(), keys.keystore(), log, state(), ports.entropy());
    cipher = new StorageCipher(state(), keys, sessions, settings.onDamage());
    cluster = new ClusterView(log, log, ports.peers(), settings.status(), applier::digestAt);
    erasure = new Erasure(cluster, settings.storeEraser(), this::proposeOwn);
  }

  private Optional<String> notReadyReason() {
    return raftCipher.canLead()
        ? keys.problem().map(Fault::getMessage)
        : Optional.of("It has no raft key yet.");
  }

  /**
   * Proposes the initial keys if this member leads a new cluster, and from then on {@linkplain
   * #adoptLatestKeys adopts the latest ones}. Must be called periodically.
   */
  public void maintainKeys() {
    var unused =
        maintenance.run(
            () ->
                Threads.DIRECT
                    .blocking(this::nextKeyStep)
                    .thenCompose(step -> step.thenAccept(done -> {}))
                    .whenComplete((done, failure) -> logUnlessRoutine(failure)));
  }

  private CompletableFuture<?> nextKeyStep() {
    return KeyTable.ring(stored).isEmpty() && isLeader()
        ? raftCipher
            .bootstrap()
            .map(this::newProposal)
            .map(log::propose)
            .orElse(completedFuture(null))
        : adoptLatestKeys();
  }

  /** Logs only the first of consecutive failures. */
  private void logUnlessRoutine(@Nullable Throwable failure) {
    boolean isRoutine =
        failure == null
            || (Throwables.getRootCause(failure) instanceof Fault fault
                && fault.sentinel().isAnyOf(LogError.NO_LEADER, ClusterError.NODE_NOT_READY));
    if (!isRoutine && !isFailing) {
      LOG.warn("Cannot start using the cluster's latest keys. The node will retry.", failure);
    }
    isFailing = !isRoutine;
  }

  /**
   * Unwraps newly added keys, and registers an epoch under the active raft key, so that this member
   * can append as soon as it is elected. May block on the KEK, but not on the log.
   */
  public CompletableFuture<?> adoptLatestKeys() {
    Optional<KeyRing> ring = KeyTable.ring(stored);
    if (ring.isEmpty()) {
      return completedFuture(null);
    }
    keys.refresh(ring.get());
    destroyRetiredKeys(ring.get());
    return raftCipher.sealUnder(ring.get().activeRaft(), sessions);
  }

  /**
   * Zeroes the retired keys. Other keys that are missing from the ring are kept, because they may
   * belong to entries that have yet to be applied.
   */
  private void destroyRetiredKeys(KeyRing ring) {
    for (DekId id : keys.keystore().ids()) {
      if (ring.find(id).isEmpty() && KeyTable.isRetired(stored, id)) {
        keys.keystore().remove(id);
        sessions.forget(id);
      }
    }
  }

  /**
   * Makes one attempt to append a proposal. A command that needs a higher cluster version never
   * leaves this member, because an older release could not decode it.
   */
  public CompletableFuture<Result> propose(Proposal proposal) {
    return StateMachine.refusalIfTooNew(state(), proposal.command())
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> log.propose(proposal));
  }

  /** Like {@link #propose}, under a new request id. */
  public CompletableFuture<Result> proposeOwn(Command command) {
    return propose(newProposal(command));
  }

  private Proposal newProposal(Command command) {
    return new Proposal(ports.entropy().requestId(state().revision()), command);
  }

  /** Creates the periodic tasks, which expire results and maintain the keys. Call this once. */
  public List<Task> jobs() {
    Stream<Job> ofLeader =
        Stream.of(
            new ResultExpiry(ports.scheduler()::nanos),
            new KekRecording(generator),
            new RingRotation(generator),
            new Reencryption(cipher));
    return Stream.concat(
            ofLeader.map(job -> onLeader(JOB_INTERVAL, job)),
            Stream.of(new Task(JOB_INTERVAL, freshness::observeLog)))
        .toList();
  }

  /** Returns a task that runs a job while this member is the leader. */
  public Task onLeader(Duration interval, Job job) {
    return new Task(
        interval,
        new LeaderLoop(
                job,
                state(),
                this::isLeader,
                this::proposeOwn,
                ports.scheduler(),
                ports.clock(),
                onJobFailure)
            ::start);
  }

  /** See {@link Freshness#catchUp}. */
  public CompletableFuture<Void> catchUp() {
    return freshness.catchUp();
  }

  public Freshness freshness() {
    return freshness;
  }

  private boolean isLeader() {
    return log.status().role() == MemberRole.LEADER;
  }

  public StorageCipher cipher() {
    return cipher;
  }

  public ClusterView cluster() {
    return cluster;
  }

  public KeyLifecycle keyLifecycle() {
    return new KeyLifecycle(generator, cluster);
  }

  public Retirement retirement() {
    return new Retirement(cluster, raftCipher::sealsUnder);
  }

  public Erasure erasure() {
    return erasure;
  }

  public Rekey rekey() {
    return new Rekey(generator, retirement(), erasure, ports.clock());
  }

  public Catalog catalog() {
    return catalog;
  }

  public Ports ports() {
    return ports;
  }

  /** What this member has applied. Reads fail while it installs a snapshot. */
  public State state() {
    return applier.readableState();
  }

  /**
   * Like {@link #state}, but while a snapshot is being installed, reads succeed and may miss rows.
   */
  public State storedState() {
    return stored;
  }

  public RunningLog log() {
    return log;
  }

  public StoreApplier applier() {
    return applier;
  }

  public LocalTransactions transactions() {
    return transactions;
  }

  public UnwrappedKeys keys() {
    return keys;
  }

  public KeyGenerator generator() {
    return generator;
  }

  public RaftCipher raftCipher() {
    return raftCipher;
  }

  public WriterSessions sessions() {
    return sessions;
  }

  /** Stops the log, zeroes the keys, and closes the store. */
  @Override
  public void close() {
    closeables.close();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import com.google.common.primitives.Ints;
import io.pawl.adapters.ratis.internals.RatisRelease;
import io.pawl.adapters.ratis.patched.PatchedRpc;
import io.pawl.adapters.ratis.patched.ReadConfirmation;
import io.pawl.adapters.ratis.patched.reflect.LogHook;
import io.pawl.adapters.ratis.patched.reflect.MonotonicTimer;
import io.pawl.adapters.ratis.patched.reflect.ReplyExecutor;
import io.pawl.adapters.ratis.patched.reflect.Signal;
import io.pawl.adapters.ratis.patched.reflect.SnapshotReload;
import io.pawl.adapters.ratis.patched.reflect.SoloTerms;
import io.pawl.adapters.ratis.stored.AuthenticatedHistory;
import io.pawl.adapters.ratis.stored.LogScrub;
import io.pawl.adapters.ratis.stored.RequiredKeys;
import io.pawl.adapters.ratis.stored.StoredLog;
import io.pawl.adapters.ratis.timing.Timeouts;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.LogPosition;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Proposal;
import io.pawl.ports.log.Applier;
import io.pawl.ports.log.LogCipher;
import io.pawl.ports.log.LogError;
import io.pawl.ports.log.Member;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.ExitUtils;
import org.jspecify.annotations.Nullable;

/** A {@link RunningLog} backed by Apache Ratis. Its network port serves only members. */
public final class RatisLog implements RunningLog {
  /**
   * The value of {@code -Djdk.serialFilter} for a member's process. Ratis sends exceptions with
   * Java serialization and deserializes them unchecked. This filter allows only exceptions and the
   * classes they contain.
   */
  public static final String SERIAL_FILTER =
      "maxdepth=64;maxrefs=20000;maxbytes=1048576;maxarray=4096;"
          + "java.lang.*;java.io.*;java.net.*;java.nio.**;"
          + "java.util.ArrayList;java.util.Collections$EmptyList;java.util.Collections$Unmodifiable*;"
          + "java.util.NoSuchElementException;java.util.ConcurrentModificationException;"
          + "java.util.concurrent.CancellationException;"
          + "java.util.concurrent.CompletionException;java.util.concurrent.ExecutionException;"
          + "java.util.concurrent.RejectedExecutionException;java.util.concurrent.TimeoutException;"
          + "!org.apache.ratis.thirdparty.**;org.apache.ratis.**;!*";

  private static final String EVENT_LOOPS = "org.apache.ratis.thirdparty.io.netty.eventLoopThreads";

  static {
    limitEventLoops();
    disableExitByRatis();
  }

  private final Path groupDirectory;
  private final LogCipher cipher;
  private final AuthenticatedHistory history;
  private final RaftServer server;
  private final RaftServer.Division division;
  private final LogStateMachine stateMachine;
  private final LocalLeader local;
  private final RemoteLeader remote;
  private final ReadBarrier barrier;
  private final LogHook logHook;
  private final HealthMonitor health;
  private final LogCompactor compactor;

  /** Completes with the first fatal error, or is cancelled by a normal shutdown. */
  private final CompletableFuture<Fault> halted = new CompletableFuture<>();

  private RatisLog(RatisSettings settings, Applier applier, LogCipher cipher, InstantSource clock)
      throws IOException {
    this.cipher = cipher;
    groupDirectory = settings.groupDirectory();
    ReadConfirmation confirmation = new ReadConfirmation();
    stateMachine = new LogStateMachine(settings, applier, cipher, confirmation, halted::complete);
    history =
        RaftDirectory.of(settings.directory(), settings.cluster())
            .prepare(stateMachine.snapshotter(), applier, cipher);
    history.configurations().forEach(stateMachine.chain()::addConfiguration);
    // Ratis falls back on this group whenever it has no configuration entry.
    RaftGroup group =
        history.isEmpty() && isInitial(applier)
            ? settings.group()
            : RaftGroup.valueOf(settings.group().getGroupId());
    server =
        RaftServer.newBuilder()
            .setServerId(settings.selfId())
            .setGroup(group)
            .setProperties(settings.properties())
            .setParameters(
                new PatchedRpc.Dependencies(
                        confirmation,
                        () -> ownProblem().or(settings.notReadyReason()).or(this::possibleFork),
                        settings.tls(),
                        clock,
                        new RelayService(settings, applier.catalog(), this::localLeader)::addTo)
                    .parameters())
            .setStateMachineRegistry(id -> stateMachineFor(id, settings.group().getGroupId()))
            .setOption(RaftStorage.StartupOption.RECOVER)
            .build();
    division = server.getDivision(settings.group().getGroupId());
    RaftConfiguration fallback = division.getRaftConf();
    Signal.installInUpdater(division);
    ReplyExecutor.install(division);
    logHook =
        LogHook.install(
            division,
            stateMachine.data()::commitLimit,
            log ->
                history.checkLoaded(
                    log,
                    division.getRaftConf().equals(fallback) ? null : division.getRaftConf(),
                    applier.applied().term()));
    local = new LocalLeader(division, confirmation, cipher, settings.admission(), applier);
    remote =
        new RemoteLeader(
            settings, applier.catalog(), this::leader, division.getInfo()::getCurrentTerm);
    barrier =
        new ReadBarrier(() -> route().readIndex(), stateMachine.appliedIndex(), Timeouts.RELAY);
    health = new HealthMonitor(stateMachine, division, logHook, local, remote::readIndex);
    compactor = new LogCompactor(this, division, stateMachine.snapshotter(), groupDirectory);
  }

  /** Returns whether the state is empty, or has just been restored from a backup. */
  private static boolean isInitial(Applier applier) {
    return applier.applied().index() <= 1;
  }

  /** Returns why the log and the configuration may be from different histories (ADR 0087). */
  private Optional<String> possibleFork() {
    RaftConfiguration members = division.getRaftConf();
    long lastTerm =
        Math.max(status().last().term(), stateMachine.getLastAppliedTermIndex().getTerm());
    return SoloTerms.isSolo(lastTerm) && history.termOf(members) > lastTerm
        ? Optional.of("Its last entry is from a single member, and older than its configuration.")
        : history.notReadyReason(members).or(stateMachine.chain()::notReadyReason);
  }

  private LocalLeader localLeader() {
    return local;
  }

  /** Called by Ratis for each Raft group that it finds in the storage directory. */
  private LogStateMachine stateMachineFor(RaftGroupId found, RaftGroupId expected) {
    if (!found.equals(expected)) {
      throw LogError.STATE_MISMATCH.fault("The data directory contains another cluster's log.");
    }
    return stateMachine;
  }

  /**
   * Checks that the class path has the release of Ratis that Pawl patches. {@link #start} does so
   * too, but call this first if the application changes its own files before that.
   *
   * @throws Fault {@code LOG_UNSUPPORTED} otherwise
   */
  public static void checkRatis() {
    RatisRelease.check();
    MonotonicTimer.install();
  }

  /**
   * Authenticates the whole log and starts this member, which applies committed entries from then
   * on.
   *
   * @param halt must close the log or terminate the process. Called at most once, on a dedicated
   *     thread, if an entry cannot be applied, the log fails, the snapshot is corrupt, or Ratis
   *     closes the log
   * @throws Fault {@code ADDRESS_UNAVAILABLE}, {@code LOG_FAILED}, {@code LOG_DAMAGED} or {@code
   *     LOG_ENTRY_ALTERED}, or the applier's fault if it cannot install the latest snapshot
   */
  public static RatisLog start(
      RatisSettings settings, Applier applier, LogCipher cipher, Consumer<Fault> halt) {
    return start(settings, applier, cipher, halt, InstantSource.system());
  }

  /**
   * Like {@link #start(RatisSettings, Applier, LogCipher, Consumer)}, with a custom clock.
   *
   * @param clock decides when the certificate of an established connection has expired
   */
  public static RatisLog start(
      RatisSettings settings,
      Applier applier,
      LogCipher cipher,
      Consumer<Fault> halt,
      InstantSource clock) {
    checkRatis();
    @Nullable RatisLog log = null;
    try {
      log = new RatisLog(settings, applier, cipher, clock);
      log.server.start();
      log.health.start();
      // Halt on a dedicated thread, because shutdown waits for Ratis' own threads to finish.
      var unused = log.halted.thenAcceptAsync(halt, task -> new Thread(task, "pawl-halt").start());
      return log;
    } catch (IOException | RuntimeException e) {
      if (log != null) {
        ResourceStack.closeAfter(e, log);
      }
      throw LogStateMachine.toFault(e);
    }
  }

  /**
   * Sizes the event loop group that all gRPC servers and channels share: one loop per two cores,
   * and at most four, since a member has few connections. Ratis' own settings would create a
   * separate group for each direction, and those take two seconds to shut down.
   */
  private static void limitEventLoops() {
    int loops = Ints.constrainToRange(Runtime.getRuntime().availableProcessors() / 2, 1, 4);
    System.getProperties().putIfAbsent(EVENT_LOOPS, Integer.toString(loops));
  }

  /**
   * Stops Ratis from calling {@code System.exit}, which it does when it cannot bind its port and
   * when any thread dies, even one that it did not start. Such failures become ordinary exceptions.
   */
  private static void disableExitByRatis() {
    Thread.@Nullable UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
    ExitUtils.disableSystemExit();
    Thread.setDefaultUncaughtExceptionHandler(before);
  }

  @Override
  public CompletableFuture<Result> propose(Proposal proposal) {
    return route().propose(proposal);
  }

  @Override
  public CompletableFuture<Boolean> readBarrier() {
    // Fail fast instead of queueing behind a request to the previous leader.
    return division.getInfo().getLeaderId() == null
        ? CompletableFuture.completedFuture(false)
        : barrier.await();
  }

  private Leader route() {
    return local.isReady() ? local : remote;
  }

  @Override
  public Optional<Member> leader() {
    DivisionInfo info = division.getInfo();
    return Optional.ofNullable(info.getLeaderId())
        .filter(leader -> info.isAlive() && (!info.isLeader() || info.isLeaderReady()))
        .map(division.getRaftConf()::getPeer)
        .map(RatisSettings::member);
  }

  @Override
  public List<Member> members() {
    return division.getRaftConf().getCurrentPeers().stream()
        .map(RatisSettings::member)
        .sorted(Comparator.comparing(Member::id))
        .toList();
  }

  @Override
  public CompletableFuture<Long> join(Member node, ClusterVersion supported, boolean wasMember) {
    return route().join(node, supported, wasMember);
  }

  @Override
  public CompletableFuture<Void> remove(String id) {
    return route().remove(id);
  }

  @Override
  public CompletableFuture<?> transferLeadership(Set<String> candidates) {
    return local.transferLeadership(candidates);
  }

  @Override
  public Status status() {
    DivisionInfo info = division.getInfo();
    long applied = Math.max(0, stateMachine.getLastAppliedTermIndex().getIndex());
    boolean isMember = division.getRaftConf().getPeer(division.getId()) != null;
    boolean isOpen = info.isAlive();
    return new Status(
        isMember ? roleOf(info) : MemberRole.JOINING,
        info.getCurrentTerm(),
        applied,
        isOpen ? Math.max(0, division.getRaftLog().getLastCommittedIndex()) : applied,
        stateMachine.lastPosition(logHook.lastEntry()));
  }

  private static MemberRole roleOf(DivisionInfo info) {
    return switch (info.getCurrentRole()) {
      case LEADER -> MemberRole.LEADER;
      case CANDIDATE -> MemberRole.CANDIDATE;
      case FOLLOWER, LISTENER, UNRECOGNIZED -> MemberRole.FOLLOWER;
    };
  }

  @Override
  public Optional<String> problem() {
    return ownProblem().or(stateMachine.chain()::problem).or(health::quorumProblem);
  }

  private Optional<String> ownProblem() {
    return SnapshotReload.isPending(division)
        ? Optional.of("This member is loading a snapshot.")
        : health.diskProblem();
  }

  @Override
  public CompletableFuture<LogPosition> takeSnapshot() {
    return compactor.takeSnapshot();
  }

  @Override
  public synchronized void compact() {
    if (local.isReady()) {
      local.renewConfiguration();
    }
    compactor.compact();
  }

  @Override
  public void scrub(IntConsumer pace) {
    SnapshotDirectory snapshots = stateMachine.getStateMachineStorage();
    try {
      new LogScrub(new StoredLog(groupDirectory), snapshots::latestIndex, cipher, pace).run();
      snapshots.verifyLatest(pace);
    } catch (IOException e) {
      throw LogError.LOG_FAILED.fault(e, "Cannot read %s.", groupDirectory);
    }
  }

  @Override
  public boolean needsKey(DekId key) {
    return RequiredKeys.of(new StoredLog(groupDirectory)).contains(key);
  }

  /** Returns this member's Ratis division. Visible for testing. */
  RaftServer.Division division() {
    return division;
  }

  /** Stops the log. Once this method returns, the applier is no longer in use. */
  @Override
  public void close() {
    halted.cancel(false);
    // Closed in reverse order.
    ResourceStack resources = new ResourceStack();
    resources.add(stateMachine.snapshotter());
    resources.add(stateMachine.data());
    resources.add(server);
    resources.add(remote);
    resources.add(health);
    resources.close();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.node.lifecycle.SimulatedLog.Entry;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.log.ClusterVersion;
import io.pawl.domain.log.LogPosition;
import io.pawl.domain.machine.State;
import io.pawl.ports.log.LogSummary;
import io.pawl.ports.log.Member;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.peers.DiskSpace;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Promise;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.slf4j.event.Level;

/** A node that runs the production lifecycle on a disk in memory. */
final class SimulatedNode implements Platform {
  final String name;
  final List<String> messages = new ArrayList<>();
  private final BiFunction<Member, ClusterId, Optional<Promise>> network;
  private final AtomicInteger allocations;

  // The disk.
  private Optional<MemberIdentity> manifest = Optional.empty();
  private final Map<String, SimulatedLog> logs = new HashMap<>();
  private final Set<String> copied = new HashSet<>();
  private boolean isRejoining;

  // The process.
  private Optional<Interpreter> process = Optional.empty();
  private Optional<MemberIdentity> running = Optional.empty();
  boolean isLeader;
  boolean hasKek = true;

  /**
   * @param allocations numbers the members and clusters of all nodes
   * @param network delivers this node's requests for a promise
   */
  SimulatedNode(
      String name,
      AtomicInteger allocations,
      BiFunction<Member, ClusterId, Optional<Promise>> network) {
    this.name = name;
    this.allocations = allocations;
    this.network = network;
  }

  boolean isUp() {
    return process.isPresent();
  }

  boolean isIdle() {
    return process.filter(Interpreter::isIdle).isPresent();
  }

  Interpreter process() {
    return process.orElseThrow();
  }

  Lifecycle lifecycle() {
    return process().lifecycle();
  }

  void launch() {
    var settings =
        new Lifecycle.Settings(
            name, ExpectedDatabase.ANY, /* hasJoinAddresses= */ true, Duration.ofDays(1));
    process = Optional.of(new Interpreter(Lifecycle.of(settings), this));
    manifest.ifPresent(
        self -> process().accept(new Event.Opened(self, copied.contains(self.id()))));
  }

  /** Performs at most the given number of pending effects. */
  void advance(int effects) {
    for (int i = 0; i < effects && isUp() && !isIdle(); i++) {
      process().step();
    }
  }

  void crash() {
    stop();
    process = Optional.empty();
  }

  void loseDisk() {
    crash();
    manifest = Optional.empty();
    logs.clear();
  }

  /** Moves the data to another volume. The original never starts again. */
  void moveDisk() {
    crash();
    copied.addAll(logs.keySet());
  }

  Optional<SimulatedLog> storedLog() {
    return manifest.map(this::logOf);
  }

  Set<String> membersOnDisk() {
    return logs.keySet();
  }

  /** Whether a member was created to replace another, and has not been accepted. */
  boolean hasInterruptedRejoin() {
    return isRejoining;
  }

  Optional<MemberIdentity> running() {
    return running;
  }

  Member member() {
    return memberOf(running.orElseThrow());
  }

  SimulatedLog log() {
    return logOf(running.orElseThrow());
  }

  private SimulatedLog logOf(MemberIdentity member) {
    return requireNonNull(logs.get(member.id()), "The files of a member in use were deleted.");
  }

  private Member memberOf(MemberIdentity member) {
    return new Member(member.id(), name, name);
  }

  /** What this node tells its peers. */
  Optional<MemberStatus> status() {
    if (!isUp()) {
      return Optional.empty();
    }
    return lifecycle().isServing()
        ? Optional.of(runningStatus())
        : lifecycle()
            .state()
            .suspended()
            .map(it -> status(it.identity(), it.role(), it.log().last()));
  }

  MemberStatus runningStatus() {
    MemberRole follower =
        log().last().includes(member()) ? MemberRole.FOLLOWER : MemberRole.JOINING;
    return status(running.orElseThrow(), isLeader ? MemberRole.LEADER : follower, log().end());
  }

  private MemberStatus status(MemberIdentity member, MemberRole role, LogPosition last) {
    return new MemberStatus(
        memberOf(member),
        member.clusterId(),
        new ReplicatedLog.Status(role, last.term(), 0, 0, last),
        Optional.of(name).filter(leader -> role == MemberRole.LEADER),
        0,
        "engine",
        new MemberStatus.Versions("", ClusterVersion.SUPPORTED, ClusterVersion.INITIAL),
        "file",
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        new DiskSpace(0, 0),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        member.origin(),
        Optional.empty());
  }

  @Override
  public MemberIdentity allocate(ClusterId cluster) {
    return create(cluster, /* bootstrapper= */ false);
  }

  @Override
  public MemberIdentity initialize(Optional<Backup> backup) {
    return firstMember(BigInteger.ZERO);
  }

  @Override
  public Rebuilt replay(MemberIdentity stopped, RecoveryMode mode, Consumer<State> authorization) {
    assertThat(running).isEmpty();
    requireKek();
    if (mode != RecoveryMode.FORCED && !logOf(stopped).isIntact) {
      throw LogError.LOG_DAMAGED.fault("Cannot replay.");
    }
    SimulatedLog log = logOf(stopped);
    SimulatedLog replayed = new SimulatedLog();
    log.entries.stream().limit(log.authenticEntries).forEach(replayed.entries::add);
    boolean isComplete = log.isIntact && replayed.end().equals(log.end());
    return new Rebuilt(firstMember(replayed.last().writes()), replayed.end(), isComplete);
  }

  private MemberIdentity firstMember(BigInteger writes) {
    MemberIdentity first = create(new ClusterId(1, allocations.get()), true);
    logOf(first).entries.add(new Entry(0, List.of(memberOf(first)), List.of(), writes));
    return first;
  }

  private MemberIdentity create(ClusterId cluster, boolean bootstrapper) {
    String id = "%s-%08x".formatted(name, allocations.getAndIncrement());
    logs.put(id, new SimulatedLog());
    return MemberIdentity.of(id, cluster, bootstrapper, name, "");
  }

  @Override
  public void discard(MemberIdentity member) {
    logs.remove(member.id());
  }

  @Override
  public void writeManifest(Optional<MemberIdentity> member) {
    manifest = member;
    isRejoining |= member.flatMap(MemberIdentity::predecessor).isPresent();
  }

  @Override
  public void cleanUp() {
    logs.keySet().retainAll(Set.of(manifest.orElseThrow().id()));
    isRejoining = false;
  }

  @Override
  public void start(MemberIdentity member) {
    assertThat(running).isEmpty();
    assertThat(manifest.map(MemberIdentity::id)).contains(member.id());
    assertThat(copied).as("the copied members").doesNotContain(member.id());
    requireKek();
    if (logOf(member).damage.isPresent()) {
      throw logOf(member).damage.get().fault("Found at startup.");
    }
    running = Optional.of(member);
  }

  private void requireKek() {
    if (!hasKek) {
      throw KekError.KEK_UNAVAILABLE.fault("The key service is down.");
    }
  }

  @Override
  public void stop() {
    running = Optional.empty();
    isLeader = false;
  }

  @Override
  public LogSummary summarize(MemberIdentity stopped) {
    return logOf(stopped).summary();
  }

  @Override
  public boolean canRebuildStore(MemberIdentity stopped) {
    return logOf(stopped).isIntact;
  }

  @Override
  public void quarantineStore(MemberIdentity stopped) {
    SimulatedLog log = logOf(stopped);
    log.damage = log.damage.filter(damage -> damage != StoreError.STORE_CORRUPTED);
  }

  @Override
  public Optional<Promise> requestPromise(Member peer, ClusterId cluster) {
    return network.apply(peer, cluster).filter(promise -> promise.id().equals(peer.id()));
  }

  @Override
  public void log(Level level, String message) {
    messages.add(message);
  }
}

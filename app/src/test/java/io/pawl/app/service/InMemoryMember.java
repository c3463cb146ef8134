// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.pawl.app.infra.HttpPeers;
import io.pawl.app.infra.PrometheusMetrics;
import io.pawl.app.pipeline.Authenticator;
import io.pawl.app.pipeline.Caller;
import io.pawl.app.pipeline.Environment;
import io.pawl.app.pipeline.Operation;
import io.pawl.app.pipeline.Outcome;
import io.pawl.app.pipeline.Pipeline;
import io.pawl.app.pipeline.Request;
import io.pawl.app.replica.StoreApplier;
import io.pawl.app.service.auth.TokenService;
import io.pawl.app.service.cluster.ClusterView;
import io.pawl.app.service.keys.KeyGenerator;
import io.pawl.app.service.keys.KeyService;
import io.pawl.app.service.keys.Keys;
import io.pawl.app.service.keys.MemberRegistry;
import io.pawl.app.service.values.Reencryption;
import io.pawl.app.service.values.ValueCipher;
import io.pawl.app.service.values.ValueReads;
import io.pawl.app.service.values.ValueWrites;
import io.pawl.app.vault.Sessions;
import io.pawl.app.vault.SystemRandom;
import io.pawl.domain.Command;
import io.pawl.domain.LogPosition;
import io.pawl.domain.Proposal;
import io.pawl.domain.RequestId;
import io.pawl.domain.Result;
import io.pawl.domain.Result.Refused;
import io.pawl.domain.access.Token;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.seal.Keystore;
import io.pawl.ports.AuditRecord;
import io.pawl.ports.Entropy;
import io.pawl.ports.Member;
import io.pawl.ports.MemberStatus;
import io.pawl.ports.ReplicatedLog;
import io.pawl.ports.Scheduler;
import io.pawl.ports.contract.InMemoryKek;
import io.pawl.ports.contract.InMemoryStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A follower with a real pipeline, services and applier, on the calling thread. It lags as much as
 * the log allows: it applies what the leader has committed only when it passes a read barrier.
 */
public final class InMemoryMember implements ReplicatedLog, Scheduler {
  public static final ClusterId CLUSTER = new ClusterId(1, 2);
  private static final Member SELF = new Member("n1-1", "127.0.0.1:1", "127.0.0.1:2");

  public final InMemoryStore leaderStore = new InMemoryStore();
  public final List<AuditRecord> auditLog = new ArrayList<>();

  /** Each one replaces the handling of the next proposal. */
  public final Deque<Function<Proposal, Result>> script = new ArrayDeque<>();

  public final ValueReads reads;
  public final ValueWrites writes;
  public final Reencryption reencryption;
  public final KeyService keys;
  public final TokenService tokens;
  public boolean hasQuorum = true;
  public int barriers;

  private final StoreApplier leader = new StoreApplier(CLUSTER, leaderStore);
  private final StoreApplier follower = new StoreApplier(CLUSTER, new InMemoryStore());
  private final List<List<Proposal>> log = new ArrayList<>();
  private final Pipeline pipeline;
  private long nanos;

  public InMemoryMember() {
    Entropy entropy = new SystemRandom();
    Keys unwrapped = new Keys(new InMemoryKek(1), new Keystore(CLUSTER));
    KeyGenerator generator = new KeyGenerator(SELF.name(), unwrapped, entropy, this);
    MemberRegistry registry = new MemberRegistry(this, follower.readableState(), entropy);
    Sessions sessions = new Sessions(SELF.name(), unwrapped.keystore(), registry, entropy);
    ValueCipher cipher = new ValueCipher(unwrapped, sessions);
    reads = new ValueReads(cipher, follower::nextCommit);
    writes = new ValueWrites(cipher, reads);
    reencryption = new Reencryption(cipher);
    tokens = new TokenService(entropy);
    Supplier<MemberStatus> noStatus = Optional.<MemberStatus>empty()::orElseThrow;
    keys =
        new KeyService(
            generator, new ClusterView(this, new HttpPeers(null), noStatus, follower::digestAt));
    pipeline =
        new Pipeline(
            new Environment(
                Optional.of(this),
                follower.readableState(),
                new Authenticator(true, Set.of("ops")),
                (record, executor) ->
                    CompletableFuture.runAsync(() -> auditLog.add(record), executor),
                new PrometheusMetrics(),
                this,
                entropy));
    registry.bootstrap(generator).join().orThrow();
  }

  public static Caller certificate(String name) {
    Caller.Certificate certificate = new Caller.Certificate(name, false, Long.MAX_VALUE);
    return new Caller("10.0.0.7", Optional.of(certificate), Optional.empty());
  }

  public static Caller token(String secret) {
    return new Caller("10.0.0.7", Optional.empty(), Optional.of(Token.digestOf(secret)));
  }

  public <T> Outcome<T> run(
      Caller caller, Optional<String> key, int length, Supplier<Operation<T>> parser) {
    return pipeline.run(new Request(caller, "TEST /", key, length, Runnable::run), parser).join();
  }

  public <T> Outcome<T> run(Caller caller, Operation<T> operation) {
    return run(caller, Optional.empty(), 0, () -> operation);
  }

  /** Runs an operation as an operator, and expects it to succeed. */
  public <T> T succeed(Operation<T> operation) {
    return resultOf(run(certificate("ops"), operation));
  }

  public static <T> T resultOf(Outcome<T> outcome) {
    if (outcome instanceof Outcome.Failure<T> failure) {
      throw failure.fault();
    }
    return ((Outcome.Success<T>) outcome).value();
  }

  /** Commits a command through another member, so that this one does not know of it yet. */
  public void commitElsewhere(Command command) {
    commit(new Proposal(new RequestId(leader.revision(), -1, log.size()), command)).orThrow();
  }

  /** Appends a proposal, and returns the leader's result. */
  public Result commit(Proposal proposal) {
    return commit(List.of(proposal)).get(0);
  }

  public List<Result> commit(List<Proposal> entry) {
    log.add(entry);
    return leader.apply(new LogPosition(1, log.size()), entry);
  }

  public void catchUp() {
    for (int index = (int) follower.applied().index(); index < log.size(); index++) {
      follower.apply(new LogPosition(1, index + 1), log.get(index));
    }
  }

  @Override
  public CompletableFuture<Result> propose(Proposal proposal) {
    if (!hasQuorum) {
      return completedFuture(new Refused(Sentinel.NO_LEADER, ""));
    }
    return completedFuture(script.isEmpty() ? commit(proposal) : script.remove().apply(proposal));
  }

  @Override
  public CompletableFuture<Boolean> readBarrier() {
    barriers++;
    if (hasQuorum) {
      catchUp();
    }
    return completedFuture(hasQuorum);
  }

  @Override
  public long millis() {
    return TimeUnit.NANOSECONDS.toMillis(nanos);
  }

  @Override
  public long nanos() {
    return nanos;
  }

  /** Time passes only when someone waits. */
  @Override
  public CompletableFuture<Void> after(Duration delay) {
    nanos += delay.toNanos();
    return completedFuture(null);
  }

  @Override
  public <T> CompletableFuture<T> blocking(Supplier<T> task) {
    return CompletableFuture.supplyAsync(task, Runnable::run);
  }

  @Override
  public Optional<Member> leader() {
    return Optional.empty();
  }

  @Override
  public List<Member> members() {
    return List.of(SELF);
  }

  @Override
  public CompletableFuture<Long> join(Member node, boolean wasMember) {
    throw new UnsupportedOperationException();
  }

  /** Starts the change, and then loses the quorum. */
  @Override
  public CompletableFuture<Void> remove(String id) {
    hasQuorum = false;
    return failedFuture(new Fault(Sentinel.MEMBERS_CHANGING, ""));
  }

  @Override
  public Status status() {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletableFuture<LogPosition> takeSnapshot() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void close() {}
}

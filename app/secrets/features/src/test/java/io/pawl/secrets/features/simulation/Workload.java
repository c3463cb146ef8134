// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.simulation;

import static io.pawl.secrets.features.kv.ValueFixtures.path;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.KvError;
import io.pawl.secrets.features.kv.service.Edit;
import io.pawl.secrets.features.kv.service.ValuePath;
import io.pawl.secrets.features.kv.service.ValueReads;
import io.pawl.secrets.features.kv.service.ValueWrites;
import io.pawl.secrets.features.kv.service.ValueWrites.Written;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueHistory;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.kv.state.ValueVersion;
import io.pawl.secrets.features.simulation.Call.Invocation;
import io.pawl.secrets.features.simulation.Call.Kind;
import io.pawl.secrets.features.simulation.Call.Status;
import io.pawl.secrets.features.simulation.Call.Version;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.mount.ValueSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Concurrent clients that contend for one value at a time. They move on to a new value before the
 * old one drops any version, so the API can still show every write when the run is over.
 */
final class Workload {
  private static final int VALUES = 15;
  private static final int CLIENTS = 8;
  private static final int WRITES_PER_VALUE = ValueSettings.DEFAULT_VERSIONS;
  private static final Duration MAX_THINK_TIME = Duration.ofMillis(100);
  private static final Duration MAX_WAIT_FOR_CREDENTIAL = Duration.ofSeconds(1);
  private static final List<Kind> MIX =
      List.of(Kind.GET, Kind.GET, Kind.PUT, Kind.PUT, Kind.COMPARE_AND_SET, Kind.APPEND);

  private final World world;
  private final Client client;
  private final Operator operator;
  private final ListMultimap<ValueName, Call> calls = ArrayListMultimap.create();

  private int invocations;
  private int writes;

  Workload(World world, Client client, Operator operator) {
    this.world = world;
    this.client = client;
    this.operator = operator;
  }

  /** Completes once every call has its response. */
  CompletableFuture<Void> run() {
    Stream<CompletableFuture<Void>> ordinary =
        Stream.generate(() -> repeat(() -> call(operator.pickCredential()))).limit(CLIENTS);
    return CompletableFuture.allOf(
        Stream.concat(ordinary, Stream.of(repeat(this::callWithNextCredential)))
            .toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<Void> repeat(Supplier<CompletableFuture<?>> call) {
    return world.repeat(this::hasWritesLeft, MAX_THINK_TIME, call);
  }

  /**
   * Uses a credential at once, while some members have yet to learn of it. The wait is limited,
   * because an operator that has failed issues no more.
   */
  private CompletableFuture<Void> callWithNextCredential() {
    CompletableFuture<Credential> fallback =
        world.time().after(MAX_WAIT_FOR_CREDENTIAL).thenApply(elapsed -> operator.pickCredential());
    return operator
        .nextCredential()
        .applyToEither(fallback, Function.identity())
        .thenCompose(credential -> hasWritesLeft() ? call(credential) : completedFuture(null));
  }

  private boolean hasWritesLeft() {
    return writes < VALUES * WRITES_PER_VALUE;
  }

  private CompletableFuture<Void> call(Credential credential) {
    Kind kind = world.pick(MIX);
    int current = writes / WRITES_PER_VALUE;
    // A member that has lagged for a while is stale on the previous value, and lacks the current
    // one.
    boolean readsPrevious = kind == Kind.GET && current > 0 && world.oneIn(2);
    ValueName name = nameOf(readsPrevious ? current - 1 : current);
    Invocation invocation =
        new Invocation(
            "c" + ++invocations, kind, name, newestVersionSeen(name), credential, world.now());
    if (kind != Kind.GET) {
      writes++;
    }
    return client
        .call(invocation.credential().caller(), member -> operation(invocation, member))
        .thenAccept(response -> record(invocation, response));
  }

  private long newestVersionSeen(ValueName name) {
    return calls.get(name).stream()
        .flatMap(call -> call.version().stream())
        .mapToLong(Version::number)
        .max()
        .orElse(0);
  }

  private static Operation<Version> operation(Invocation call, InMemoryMember member) {
    ValuePath name = path(call.name().value());
    Bytes word = Bytes.utf8(" " + call.tag());
    Function<Written, Version> written = it -> new Version(it.version(), it.revision(), call.tag());
    return switch (call.kind()) {
      case GET ->
          reads(member).get(name, ValueReads.LATEST).map(it -> History.Stored.of(it).version());
      case PUT -> writes(member).put(new Edit.Store(name, Condition.NONE, "", word)).map(written);
      case COMPARE_AND_SET ->
          writes(member)
              .putIfVersion(name, Optional.of(call.expectedVersion()), "", word)
              .map(written.compose(ValueWrites.Stored::written));
      case APPEND ->
          writes(member)
              .update(name, Optional.empty(), "", old -> old.concat(word))
              .map(written.compose(ValueWrites.Stored::written));
    };
  }

  private void record(Invocation invocation, Client.Response<Version> response) {
    Status status = statusOf(invocation, response);
    Optional<Version> version =
        status == Status.SUCCEEDED
            ? Optional.of(InMemoryMember.resultOf(response.outcome()))
            : Optional.empty();
    Call call = new Call(invocation, status, version, world.now());
    calls.put(invocation.name(), call);
    world.record(status.event, call);
  }

  private static Status statusOf(Invocation invocation, Client.Response<Version> response) {
    if (response.failure().isEmpty()) {
      return Status.SUCCEEDED;
    }
    if (response.isUnavailable()) {
      return Status.UNAVAILABLE;
    }
    boolean isInDoubt = response.wasRetried() && invocation.kind() != Kind.GET;
    if (response.failedWith(KvError.VERSION_MISMATCH)) {
      // Final even after a retry: a write must never conflict with its own earlier attempt.
      return Status.CONFLICTED;
    }
    if (response.failedWith(KvError.VALUE_UNKNOWN)) {
      return isInDoubt ? Status.IN_DOUBT : Status.NOT_FOUND;
    }
    if (response.failure().get().isAnyOf(AccessError.TOKEN_UNKNOWN, RequestError.NOT_PERMITTED)) {
      return isInDoubt ? Status.IN_DOUBT : Status.DENIED;
    }
    throw new AssertionError(invocation + " failed unexpectedly: " + response);
  }

  /** Reads back every version of every value. Call it only after the cluster has settled. */
  List<History> histories() {
    List<History> histories = new ArrayList<>();
    for (int i = 0; i < VALUES; i++) {
      histories.add(new History(calls.get(nameOf(i)), readVersions(nameOf(i))));
    }
    return histories;
  }

  private List<History.Stored> readVersions(ValueName name) {
    Client.Response<ValueHistory> response =
        world
            .time()
            .await(
                client.call(InMemoryMember.OPERATOR, it -> reads(it).history(path(name.value()))));
    if (response.failedWith(KvError.VALUE_UNKNOWN)) {
      return List.of();
    }
    return InMemoryMember.resultOf(response.outcome()).versions().stream()
        .map(ValueVersion::number)
        .sorted()
        .map(
            number ->
                world
                    .time()
                    .await(client.callAsOperator(it -> reads(it).get(path(name.value()), number))))
        .map(History.Stored::of)
        .toList();
  }

  private static ValueName nameOf(int index) {
    return new ValueName(Operator.PREFIX + index);
  }

  private static ValueReads reads(InMemoryMember member) {
    return member.server.require(ValueReads.class);
  }

  private static ValueWrites writes(InMemoryMember member) {
    return member.server.require(ValueWrites.class);
  }
}

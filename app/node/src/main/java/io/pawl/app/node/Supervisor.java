// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.console.ConsoleFiles;
import io.pawl.app.node.lifecycle.Event;
import io.pawl.app.node.lifecycle.Interpreter;
import io.pawl.app.node.lifecycle.Lifecycle;
import io.pawl.app.node.lifecycle.MemberIdentity;
import io.pawl.app.node.lifecycle.NodeState;
import io.pawl.app.node.lifecycle.Survey;
import io.pawl.app.node.lifecycle.Suspension;
import io.pawl.app.server.http.Router;
import io.pawl.app.server.http.v1.NativeApi;
import io.pawl.app.server.http.vault.VaultApi;
import io.pawl.app.server.pipeline.Pipeline;
import io.pawl.app.server.service.cluster.InitService;
import io.pawl.app.server.service.cluster.StandbyService;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.peers.ClusterError;
import io.pawl.ports.peers.MemberStatus;
import io.pawl.ports.peers.Report;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Runs the node's {@link Lifecycle} on one thread, and selects the routes that the node serves.
 * Queries only read the latest state, so probes respond while an event is being handled.
 */
final class Supervisor implements AutoCloseable {
  private final NodeResources node;
  private final InitService init;
  private final Router standbyRouter;
  private final LocalPlatform platform;
  private final Interpreter interpreter;
  private final CompletableFuture<Fault> halted = new CompletableFuture<>();
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          new ThreadFactoryBuilder().setNameFormat("pawl-lifecycle").build());

  private volatile boolean isClosed;

  Supervisor(NodeResources node) {
    NodeSettings settings = node.settings();
    this.node = node;
    this.init = new InitService(new ClusterSetup(node, this));
    this.platform = new LocalPlatform(node, this::launch);
    this.interpreter =
        new Interpreter(
            Lifecycle.of(
                new Lifecycle.Settings(
                    settings.listen().advertised().toString(),
                    !settings.otherNodes().isEmpty(),
                    settings.limits().probation())),
            platform);
    StandbyService standby = new StandbyService(() -> lifecycle().refusal(), this::storedMember);
    this.standbyRouter =
        new Router(
            new Pipeline(node.environment()),
            List.of(
                ConsoleFiles.routes(),
                VaultApi.ofStandby(standby),
                NativeApi.ofStandby(standby, init)),
            settings.originCheck(),
            response -> {});
  }

  /**
   * Starts the member stored in the data directory, or suspends it if it must not run.
   *
   * @throws Fault if the node cannot continue
   */
  void open() {
    DataDirectory directory = node.directory();
    directory.identity().ifPresent(self -> request(new Event.Opened(self, directory.isCopy())));
  }

  /** Calls back at most once, on a thread that may close this object, if the node must exit. */
  void onHalt(Consumer<Fault> halt) {
    var unused = halted.thenAcceptAsync(halt, task -> new Thread(task, "pawl-halt").start());
  }

  Lifecycle lifecycle() {
    return interpreter.lifecycle();
  }

  Optional<RunningMember> replica() {
    return platform.replica();
  }

  /** Returns the current routes. A failed replica's are withdrawn even before it has stopped. */
  Router router() {
    return servingReplica().map(RunningMember::router).orElse(standbyRouter);
  }

  /** Observes whatever {@link #router} serves. */
  NodeObserver.Observation observe() {
    return servingReplica()
        .map(RunningMember::observe)
        .orElseGet(
            () ->
                new NodeObserver.Observation(
                    List.of(String.valueOf(lifecycle().refusal().getMessage())), Optional.empty()));
  }

  private Optional<RunningMember> servingReplica() {
    return lifecycle().isServing()
        ? replica().filter(it -> !it.failure().isDone())
        : Optional.empty();
  }

  private Optional<StandbyService.StoredMember> storedMember() {
    return lifecycle().state().suspended().map(member -> new StoredMember(node, member));
  }

  /**
   * Handles a request, and returns the lifecycle after it.
   *
   * @throws Fault if it is refused
   */
  @CanIgnoreReturnValue
  Lifecycle request(Event event) {
    return await(submit(() -> respondTo(event)));
  }

  private Lifecycle respondTo(Event request) {
    handle(request);
    interpreter.throwIfRefused();
    return lifecycle();
  }

  /** Handles an observation, unless the lifecycle has moved on since it was made. */
  @SuppressWarnings("ReferenceEquality") // An equal state may belong to a later run of the member.
  void report(Lifecycle observed, Event event) {
    await(submit(() -> lifecycle() == observed ? handle(event) : observed));
  }

  /** Runs a task between two events, and waits for it. */
  void run(Runnable task) {
    await(submit(Executors.callable(task, true)));
  }

  private <T> Future<T> submit(Callable<T> task) {
    try {
      return thread.submit(
          () -> {
            if (isClosed) {
              throw shuttingDown();
            }
            return task.call();
          });
    } catch (RejectedExecutionException closed) {
      return CompletableFuture.failedFuture(shuttingDown());
    }
  }

  @CanIgnoreReturnValue
  private static <T> T await(Future<T> result) {
    try {
      return requireNonNull(Uninterruptibles.getUninterruptibly(result));
    } catch (ExecutionException e) {
      Throwables.throwIfUnchecked(requireNonNull(e.getCause()));
      throw new AssertionError(e);
    }
  }

  private static Fault shuttingDown() {
    return ClusterError.MEMBER_SUSPENDED.fault("This member is shutting down.");
  }

  @CanIgnoreReturnValue
  private Lifecycle handle(Event event) {
    try {
      interpreter.accept(event);
      while (!interpreter.isIdle()) {
        interpreter.step();
      }
    } catch (RuntimeException | Error bug) {
      halted.complete(Interpreter.asFault(bug));
      throw bug;
    }
    if (lifecycle().state() instanceof NodeState.Halted state && !isClosed) {
      halted.complete(state.reason());
    }
    return lifecycle();
  }

  private RunningMember launch(MemberIdentity self) {
    RunningMember started = RunningMember.open(self, node, init, this::lifecycle);
    var unused = started.failure().thenApply(fault -> submit(() -> onFailure(started, fault)));
    return started;
  }

  private Lifecycle onFailure(RunningMember failed, Fault fault) {
    return replica().equals(Optional.of(failed)) ? handle(new Event.Failed(fault)) : lifecycle();
  }

  /** Waits for the current event, and then stops the running member. */
  @Override
  public void close() {
    isClosed = true;
    Future<Boolean> stopped = thread.submit(platform::stop, true);
    thread.shutdown();
    await(stopped);
  }

  private record StoredMember(NodeResources node, Suspension member)
      implements StandbyService.StoredMember {
    @Override
    public MemberStatus status() {
      return node.status(member);
    }

    @Override
    public CompletableFuture<List<Report>> survey() {
      return new JoinClient(node)
          .survey(status(), member.log().members())
          .thenApply(Survey::requireNotRecovered)
          .thenApply(Survey::reports);
    }
  }
}

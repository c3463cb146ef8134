// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.reflection;

import com.google.common.base.Suppliers;
import com.google.common.reflect.Reflection;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import java.lang.reflect.Field;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.ratis.util.MemoizedSupplier;

/// The private fields of Ratis that the patches read or replace. Each constant names a class,
/// relative to `org.apache.ratis`, and a field's declaration. [RatisRelease] looks them all up at
/// startup, so that a missing one is not discovered in the middle of an operation.
@SuppressWarnings("ImmutableEnumChecker") // The supplier only caches a lookup.
public enum RatisField {
  // The server and its role.
  SERVER_LIFE_CYCLE("server.impl.RaftServerProxy", "LifeCycle lifeCycle"),
  SERVER_STATE("server.impl.RaftServerImpl", "ServerState state"),
  ROLE("server.impl.RaftServerImpl", "RoleInfo role"),
  SERVER_EXECUTOR("server.impl.RaftServerImpl", "ExecutorService serverExecutor"),
  DIVISION_PROPERTIES("server.impl.RaftServerImpl", "DivisionProperties divisionProperties"),
  TRANSFERS("server.impl.RaftServerImpl", "TransferLeadership transferLeadership"),
  PENDING_TRANSFER("server.impl.TransferLeadership", "AtomicReference pending"),
  TRANSFER_REPLY("server.impl.TransferLeadership$PendingRequest", "CompletableFuture replyFuture"),
  ELECTION("server.impl.RoleInfo", "AtomicReference leaderElection"),
  LEADER_STATE("server.impl.RoleInfo", "AtomicReference leaderState"),
  LEADER_THREAD("server.impl.LeaderStateImpl", "EventProcessor processor"),
  SKIP_PRE_VOTE("server.impl.LeaderElection", "boolean skipPreVote"),

  // The thread that applies committed entries.
  UPDATER("server.impl.ServerState", "MemoizedSupplier stateMachineUpdater"),
  UPDATER_INDEX("server.impl.StateMachineUpdater", "RaftLogIndex appliedIndex"),
  UPDATER_LOG("server.impl.StateMachineUpdater", "RaftLog raftLog"),
  UPDATER_SIGNAL("server.impl.StateMachineUpdater", "AwaitForSignal awaitForSignal"),
  UPDATER_STOP_INDEX("server.impl.StateMachineUpdater", "AtomicReference stopIndex"),
  UPDATER_STATE("server.impl.StateMachineUpdater", "State state"),

  // The log, and the thread that writes it.
  LOG("server.impl.ServerState", "MemoizedSupplier log"),
  LOG_CACHE("server.raftlog.segmented.SegmentedRaftLog", "SegmentedRaftLogCache cache"),
  LOG_EVICTION("server.raftlog.segmented.SegmentedRaftLog", "AwaitToRun cacheEviction"),
  LOG_WORKER("server.raftlog.segmented.SegmentedRaftLog", "SegmentedRaftLogWorker fileLogWorker"),
  WORKER_QUEUE("server.raftlog.segmented.SegmentedRaftLogWorker", "DataBlockingQueue queue"),
  WORKER_RUNNING("server.raftlog.segmented.SegmentedRaftLogWorker", "boolean running"),
  WORKER_EXECUTOR(
      "server.raftlog.segmented.SegmentedRaftLogWorker", "ExecutorService workerThreadExecutor"),

  // The timers and threads that all servers in the JVM share.
  TIMERS("util.TimeoutTimer", "List timers"),
  GRPC_RESOURCES("thirdparty.io.grpc.internal.SharedResourceHolder", "SharedResourceHolder holder"),
  GRPC_DESTROYER_FACTORY(
      "thirdparty.io.grpc.internal.SharedResourceHolder",
      "ScheduledExecutorFactory destroyerFactory"),
  NETTY_IDLE_CHECK(
      "thirdparty.io.netty.util.concurrent.GlobalEventExecutor",
      "ScheduledFutureTask quietPeriodTask"),
  NETTY_TASK_DEADLINE(
      "thirdparty.io.netty.util.concurrent.ScheduledFutureTask", "long deadlineNanos"),
  NETTY_TASK_PERIOD("thirdparty.io.netty.util.concurrent.ScheduledFutureTask", "long periodNanos"),

  // The connections to peers.
  APPEND_STREAM("grpc.server.GrpcLogAppender", "StreamObservers appendLogRequestObserver"),
  CLIENTS_BY_PEER("util.PeerProxyMap", "Map peers"),
  CLIENT_EVENT_LOOPS("grpc.server.GrpcServicesImpl$Builder", "EventLoopGroup clientWorkers"),
  CLIENTS("server.RaftServerRpcWithProxy", "Supplier proxiesSupplier"),
  CLIENT_FACTORY("util.PeerProxyMap", "CheckedFunction createProxy"),
  CHANNEL("grpc.server.GrpcServerProtocolClient", "ManagedChannel channel"),
  HEARTBEAT_CHANNEL("grpc.server.GrpcServerProtocolClient", "ManagedChannel hbChannel"),
  BLOCKING_STUB(
      "grpc.server.GrpcServerProtocolClient", "RaftServerProtocolServiceBlockingStub blockingStub"),
  HEARTBEAT_STUB(
      "grpc.server.GrpcServerProtocolClient", "RaftServerProtocolServiceStub hbAsyncStub"),
  ASYNC_STUB("grpc.server.GrpcServerProtocolClient", "RaftServerProtocolServiceStub asyncStub");

  private final Supplier<Field> field;

  RatisField(String owner, String declaration) {
    field = Suppliers.memoize(() -> Lookup.field(owner, declaration));
  }

  Field resolve() {
    return field.get();
  }

  public Object getStatic() {
    return get(resolve().getDeclaringClass()); // A static field ignores its owner.
  }

  public Object get(Object owner) {
    try {
      return resolve().get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("Cannot read %s.".formatted(resolve()), e);
    }
  }

  /// Wraps a field that holds a lazy supplier, so that its value passes through `decorator` when
  /// Ratis first asks for it.
  public void decorate(Object owner, UnaryOperator<Object> decorator) {
    Supplier<?> original = (Supplier<?>) get(owner);
    set(owner, MemoizedSupplier.valueOf(() -> decorator.apply(original.get())));
  }

  /// Replaces a field that holds a factory. Its interface must have one method, and is implemented
  /// with a proxy because it is not public.
  public void setFactory(Object owner, Supplier<?> factory) {
    set(owner, Reflection.newProxy(resolve().getType(), (_, _, _) -> factory.get()));
  }

  /// Replaces the value, even if the field is final.
  ///
  /// @throws Fault `LOG_UNSUPPORTED` if the JVM denies that, as JEP 500 plans to by default
  public void set(Object owner, Object value) {
    try {
      resolve().set(owner, value);
    } catch (IllegalAccessException e) {
      throw LogError.LOG_UNSUPPORTED.fault(
          e,
          "Cannot replace Ratis' final field %s. Start the JVM with --enable-final-field-mutation=ALL-UNNAMED.",
          resolve().getName());
    }
  }
}

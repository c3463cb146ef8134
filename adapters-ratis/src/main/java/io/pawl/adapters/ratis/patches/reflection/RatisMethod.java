// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.reflection;

import static java.util.Objects.requireNonNullElse;

import com.google.common.base.Suppliers;
import com.google.common.base.Throwables;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The methods and constructors of Ratis that the patches call or intercept by reflection. Each
/// constant names a class, relative to `org.apache.ratis`, and a signature. [RatisRelease] looks
/// them all up at startup.
@SuppressWarnings("ImmutableEnumChecker") // The supplier only caches a lookup.
public enum RatisMethod {
  // Methods that the patches call, although they are not public.
  START_AS_PEER("server.impl.RaftServerImpl", "startAsPeer(RaftPeerRole)"),
  CHANGE_TO_FOLLOWER(
      "server.impl.RaftServerImpl", "changeToFollowerAndPersistMetadata(long, boolean, Object)"),
  CHANGE_TO_CANDIDATE("server.impl.RaftServerImpl", "changeToCandidate(boolean)"),
  SET_FIRST_ELECTION("server.impl.RaftServerImpl", "setFirstElection(Object)"),
  UPDATE_CURRENT_TERM("server.impl.ServerState", "updateCurrentTerm(long)"),
  GET_LAST_ENTRY("server.impl.ServerState", "getLastEntry()"),
  GET_VOTED_FOR("server.impl.ServerState", "getVotedFor()"),
  GRANT_VOTE("server.impl.ServerState", "grantVote(RaftPeerId)"),
  PERSIST_METADATA("server.impl.ServerState", "persistMetadata()"),
  UPDATE_CONFIGURATION("server.impl.ServerState", "updateConfiguration(List)"),
  SHUTDOWN_FOLLOWER_STATE("server.impl.RoleInfo", "shutdownFollowerState()"),
  START_FOLLOWER_STATE("server.impl.RoleInfo", "startFollowerState(RaftServerImpl, Object)"),
  SET_LEADER_ELECTION_PAUSE("server.impl.RoleInfo", "setLeaderElectionPause(boolean)"),
  ADD_AND_START_SENDERS("server.impl.LeaderStateImpl", "addAndStartSenders(Collection)"),
  CATCH_UP("server.impl.FollowerInfoImpl", "catchUp()"),
  GET_OPEN_SEGMENT("server.raftlog.segmented.SegmentedRaftLogCache", "getOpenSegment()"),
  ROLL_OPEN_SEGMENT("server.raftlog.segmented.SegmentedRaftLogCache", "rollOpenSegment(boolean)"),
  CLOSE_LOG_SEGMENT(
      "server.raftlog.segmented.SegmentedRaftLogWorker", "closeLogSegment(LogSegment)"),
  QUEUE_PURGE("server.raftlog.segmented.SegmentedRaftLogWorker", "purge(TruncationSegments)"),
  NEW_SEGMENT_LIST(
      "server.raftlog.segmented.SegmentedRaftLogCache$TruncationSegments",
      "new(String, SegmentFileInfo, List)"),
  GET_TASK_FUTURE("server.raftlog.segmented.SegmentedRaftLog$Task", "getFuture()"),
  HAS_ENTRIES("server.raftlog.segmented.LogSegment", "hasEntries()"),

  // Methods that an Interceptor handles.
  APPEND_ENTRIES_ASYNC("server.RaftServer", "appendEntriesAsync(AppendEntriesRequestProto)"),
  REQUEST_VOTE("server.RaftServer", "requestVote(RequestVoteRequestProto)"),
  INSTALL_SNAPSHOT("server.RaftServer", "installSnapshot(InstallSnapshotRequestProto)"),
  START_LEADER_ELECTION(
      "server.RaftServer", "startLeaderElection(StartLeaderElectionRequestProto)"),
  GET_ID("server.RaftServer", "getId()"),
  GET_PROPERTIES("server.RaftServer", "getProperties()"),
  SEND_VOTE_REQUEST("grpc.server.GrpcServices", "requestVote(RequestVoteRequestProto)"),
  ADD_PEERS("grpc.server.GrpcServices", "addRaftPeers(Collection)"),
  START_RPC("grpc.server.GrpcServices", "start()"),
  INIT_LOG_ENTRY("statemachine.TransactionContext", "initLogEntry(long, long)");

  private final Supplier<Executable> method;

  RatisMethod(String owner, String signature) {
    method = Suppliers.memoize(() -> Lookup.method(owner, signature));
  }

  Executable resolve() {
    return method.get();
  }

  /// Calls the constructor.
  public Object construct(@Nullable Object... arguments) {
    try {
      return ((Constructor<?>) resolve()).newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot call %s.".formatted(resolve()), e);
    }
  }

  /// Calls the method, and returns or throws whatever it does.
  @CanIgnoreReturnValue
  public @Nullable Object call(Object target, Object... arguments) throws IOException {
    try {
      return ((Method) resolve()).invoke(target, arguments);
    } catch (ReflectiveOperationException e) {
      Throwable cause = requireNonNullElse(e.getCause(), e);
      Throwables.throwIfInstanceOf(cause, IOException.class);
      Throwables.throwIfUnchecked(cause);
      throw new IllegalStateException("Cannot call %s.".formatted(resolve()), cause);
    }
  }
}

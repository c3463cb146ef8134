// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patched.reflect;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import com.google.common.collect.MoreCollectors;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a division's Raft state that Ratis does not expose. Callers of the methods that
 * change it must hold the division's monitor, which is Ratis' server lock.
 */
public final class RaftState {
  private final RaftServer.Division division;
  private final Object state;
  private final Object role;

  public RaftState(RaftServer.Division division) {
    this.division = division;
    try {
      state = Internals.field(division, "state").get(division);
      role = Internals.field(division, "role").get(division);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot access Ratis' state.", e);
    }
  }

  /** Returns the last entry of the log or the snapshot. */
  public TermIndex lastEntry() throws IOException {
    return call(state, "getLastEntry") instanceof TermIndex last ? last : TermIndex.INITIAL_VALUE;
  }

  /** Returns the current term and the vote in it. */
  RaftStorageMetadata vote() throws IOException {
    return RaftStorageMetadata.valueOf(
        division.getInfo().getCurrentTerm(), (RaftPeerId) call(state, "getVotedFor"));
  }

  /** Whether this member has voted for somebody else in the current term. */
  public boolean hasVotedForOtherThan(RaftPeerId candidate) throws IOException {
    return call(state, "getVotedFor") instanceof RaftPeerId other && !other.equals(candidate);
  }

  /** Durably votes for a candidate in the current term. */
  public void voteFor(RaftPeerId candidate) throws IOException {
    call(state, "grantVote", candidate);
    call(state, "persistMetadata");
  }

  /** Starts the election timer and accepts vote requests, which a starting division refuses. */
  public void finishStarting() throws IOException {
    call(division, "startAsPeer", RaftPeerRole.FOLLOWER);
  }

  /** Becomes a follower, and durably advances to a term if that is later than the current one. */
  public void follow(long term) throws IOException {
    call(division, "changeToFollowerAndPersistMetadata", term, false, "election");
  }

  /** Makes an entry the latest configuration, in memory. */
  public void configure(LogEntryProto configuration) throws IOException {
    call(state, "updateConfiguration", List.of(configuration));
  }

  /** Replaces a follower's election timer with a new one. */
  public void restartFollower() throws IOException {
    call(role, "shutdownFollowerState");
    call(role, "startFollowerState", division, "restart");
  }

  /** While elections are paused, a follower that times out becomes an idle candidate. */
  public void pauseElections(boolean isPaused) throws IOException {
    call(role, "setLeaderElectionPause", isPaused);
  }

  /** Starts replicating to a node that need not be in the configuration. */
  public static void startAppender(LeaderState leader, RaftPeer node) throws IOException {
    call(leader, "addAndStartSenders", List.of(node));
  }

  /** Records that a follower is not waiting to be added. */
  public static void markCaughtUp(FollowerInfo follower) throws IOException {
    call(follower, "catchUp");
  }

  @CanIgnoreReturnValue
  private static @Nullable Object call(Object target, String name, Object... arguments)
      throws IOException {
    Method method =
        Stream.of(target.getClass().getDeclaredMethods())
            .filter(candidate -> candidate.getName().equals(name))
            .filter(candidate -> candidate.getParameterCount() == arguments.length)
            .collect(MoreCollectors.onlyElement());
    try {
      method.setAccessible(true);
      return method.invoke(target, arguments);
    } catch (ReflectiveOperationException e) {
      Throwable cause = e instanceof InvocationTargetException ? requireNonNull(e.getCause()) : e;
      Throwables.throwIfInstanceOf(cause, IOException.class);
      Throwables.throwIfUnchecked(cause);
      throw new IllegalStateException("Cannot call Ratis' %s.".formatted(name), cause);
    }
  }
}

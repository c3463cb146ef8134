// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patched;

import io.pawl.ports.support.ResourceStack;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.JavaUtils;

/**
 * Lets a state machine authenticate the configuration entries that its leader writes, which Ratis
 * does without consulting it. Followers store them unchanged, both in the log and in {@code
 * raft-meta.conf}.
 */
public final class LogHook {
  private LogHook() {}

  /** Implemented by the state machine. */
  public interface Authenticator {
    /** Returns the entry with a MAC. Called under the server's lock. */
    LogEntryProto withMac(LogEntryProto configuration);
  }

  /**
   * Wraps the log of a division that has not started yet.
   *
   * @param onOpen called once Ratis has read the log, and before it votes or stands for election.
   *     If it throws, the server does not start
   */
  public static void install(RaftServer.Division division, Consumer<RaftLog> onOpen) {
    try {
      Object state = OpenSegment.field(division, "state").get(division);
      Field field = OpenSegment.field(state, "log");
      Supplier<?> original = (Supplier<?>) field.get(state);
      field.set(state, JavaUtils.memoize(() -> wrap(division, (RaftLog) original.get(), onOpen)));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot intercept Ratis' log.", e);
    }
  }

  private static RaftLog wrap(RaftServer.Division division, RaftLog log, Consumer<RaftLog> onOpen) {
    try {
      onOpen.accept(log);
    } catch (RuntimeException e) {
      ResourceStack.closeAfter(e, log);
      throw e;
    }
    // Only one method takes a configuration. It is overloaded, so it cannot be selected by name.
    Interceptor.Handler handler =
        call ->
            call.lastArgument() instanceof RaftConfiguration configuration
                ? append(division, log, call.firstArgument(Long.class), configuration)
                : call.proceed();
    return new Interceptor<>(RaftLog.class, Map.of(), handler).wrap(log);
  }

  /** Ratis holds the server's lock, so no other entry can take the index. */
  private static long append(
      RaftServer.Division division, RaftLog log, long term, RaftConfiguration configuration) {
    LogEntryProto entry = LogProtoUtils.toLogEntryProto(configuration, term, log.getNextIndex());
    var unused = log.appendEntry(withMac(division, entry));
    return entry.getIndex();
  }

  /** Authenticates the configuration that accompanies a snapshot, as of the leader's term. */
  static InstallSnapshotRequestProto withMac(
      RaftServer.Division division, InstallSnapshotRequestProto request) {
    LogEntryProto entry =
        request.getLastRaftConfigurationLogEntryProto().toBuilder()
            .setTerm(request.getLeaderTerm())
            .build();
    return request.toBuilder()
        .setLastRaftConfigurationLogEntryProto(withMac(division, entry))
        .build();
  }

  private static LogEntryProto withMac(RaftServer.Division division, LogEntryProto entry) {
    return ((Authenticator) division.getStateMachine()).withMac(entry);
  }
}

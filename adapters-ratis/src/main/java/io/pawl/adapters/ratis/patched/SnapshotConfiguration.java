// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patched;

import io.pawl.adapters.ratis.patched.reflect.LogHook;
import io.pawl.adapters.ratis.patched.reflect.RaftState;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;

/**
 * Adopts the configuration that accompanies a snapshot, together with the snapshot.
 *
 * <p>Ratis adopts it with every chunk, even one from a deposed leader, and ignores a failure to
 * store it. A member that restarts during a transfer would have replaced its configuration with one
 * that it cannot authenticate, because the key arrives with the snapshot.
 */
final class SnapshotConfiguration {
  private SnapshotConfiguration() {}

  /** Installs a chunk. No other request may change the term or the log meanwhile. */
  static InstallSnapshotReplyProto install(
      RaftServer.Division division, InstallSnapshotRequestProto request) throws IOException {
    LogEntryProto configuration = request.getLastRaftConfigurationLogEntryProto();
    InstallSnapshotRequestProto.SnapshotChunkProto chunk = request.getSnapshotChunk();
    boolean adopts =
        request.hasLastRaftConfigurationLogEntryProto()
            && chunk.getDone()
            && chunk.getTermIndex().getIndex() > division.getRaftLog().getLastCommittedIndex()
            && request.getLeaderTerm() >= division.getInfo().getCurrentTerm();
    if (adopts) {
      // Store the configuration first. After a crash, it may be newer than the snapshot, but it
      // must never be older.
      LogHook.storedLog(division).writeConfiguration(configuration);
      synchronized (division) {
        new RaftState(division).configure(configuration);
      }
    }
    return division
        .getRaftServer()
        .installSnapshot(request.toBuilder().clearLastRaftConfigurationLogEntryProto().build());
  }
}

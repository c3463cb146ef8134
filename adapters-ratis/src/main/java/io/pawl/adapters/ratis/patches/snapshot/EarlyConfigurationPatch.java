// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.snapshot;

import io.pawl.adapters.ratis.authentication.Authenticator;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.adapters.ratis.patches.election.RaftState;
import java.io.IOException;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;

/// Makes a follower adopt the configuration that accompanies a snapshot only when it installs that
/// snapshot. A configuration is the list of the cluster's members.
///
/// Ratis adopts it with every chunk, even one from a deposed leader, and ignores a failure to store
/// it. A member that restarts during a transfer would have replaced its configuration with one that
/// it cannot authenticate, because the key arrives with the snapshot.
public final class EarlyConfigurationPatch {
  private EarlyConfigurationPatch() {}

  /// Returns the request to pass to Ratis, which gives it no configuration to adopt.
  public static InstallSnapshotRequestProto withoutConfiguration(
      InstallSnapshotRequestProto request) {
    return request.toBuilder().clearLastRaftConfigurationLogEntryProto().build();
  }

  /// Stores and adopts the configuration in a snapshot's last chunk. Call this just before Ratis
  /// installs the snapshot: after a crash, the stored configuration may be newer than the snapshot,
  /// but it must never be older. No other request may change the term or the log meanwhile.
  public static void adopt(RaftServer.Division division, InstallSnapshotRequestProto request)
      throws IOException {
    if (!request.hasLastRaftConfigurationLogEntryProto()) {
      return;
    }
    LogEntryProto configuration = request.getLastRaftConfigurationLogEntryProto();
    Authenticator.of(division)
        .ifPresent(authenticator -> authenticator.chain().addConfiguration(configuration));
    StoredLog.of(division).configuration().write(configuration);
    synchronized (division) {
      new RaftState(division).adoptConfigurations(List.of(configuration));
    }
  }
}

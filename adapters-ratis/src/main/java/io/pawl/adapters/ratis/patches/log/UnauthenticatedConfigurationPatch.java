// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import io.pawl.adapters.ratis.authentication.Authenticator;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;

/// Authenticates the configuration entries that the leader writes, which list the members. Like any
/// other entry, each gets a link to its predecessor (see `LogChain`) and a MAC.
///
/// The state machine adds those to the other entries, but Ratis appends configurations without
/// consulting it. Followers store them unchanged, both in the log and in `raft-meta.conf`.
final class UnauthenticatedConfigurationPatch {
  private UnauthenticatedConfigurationPatch() {}

  /// Appends a configuration, and returns its index. Ratis holds the server's lock, so no other
  /// entry can take that index.
  static long append(
      RaftServer.Division division, RaftLog log, long term, RaftConfiguration configuration) {
    Authenticator authenticator = Authenticator.of(division).orElseThrow();
    LogEntryProto entry = LogProtoUtils.toLogEntryProto(configuration, term, log.getNextIndex());
    try {
      log.appendEntry(authenticator.withMac(authenticator.chain().link(entry)));
    } catch (IOException e) {
      division.getStateMachine().event().notifyLogFailed(e, null);
      throw new UncheckedIOException(e);
    }
    return entry.getIndex();
  }
}

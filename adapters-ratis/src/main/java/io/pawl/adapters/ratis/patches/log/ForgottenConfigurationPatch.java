// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import io.pawl.adapters.ratis.patches.election.RaftState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;

/// Keeps the configurations among a leader's entries that overwrite others.
///
/// A Ratis follower adopts the configurations in a request before it appends the entries. If the
/// append truncates the log, Ratis then drops every configuration from that index on, including
/// those that it has just adopted. The follower would go on with earlier members, and count its
/// votes among them, although its log has a membership change.
final class ForgottenConfigurationPatch {
  private ForgottenConfigurationPatch() {}

  /// Must be called after an append that overlapped the log. `EarlyAckPatch` keeps a vote from
  /// coming in between.
  static void adoptAgain(RaftServer.Division division, List<LogEntryProto> entries) {
    synchronized (division) {
      try {
        new RaftState(division).configure(entries);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}

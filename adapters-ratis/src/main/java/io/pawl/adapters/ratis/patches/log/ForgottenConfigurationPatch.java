// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import io.pawl.adapters.ratis.patches.election.RaftState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;

/// Keeps a follower from forgetting a membership change, or *configuration*, that arrives in
/// entries which overwrite part of its log.
///
/// A Ratis follower adopts the configurations in a request before it appends the entries. If the
/// append truncates the log, Ratis then drops every configuration from that index on, including
/// those that it has just adopted. The follower would go on with earlier members, and count its
/// votes among them, although its log has a membership change.
final class ForgottenConfigurationPatch {
  private ForgottenConfigurationPatch() {}

  /// Must be called after appending entries that started before the end of the log. The lock of
  /// `EarlyAckPatch` keeps this member from voting between that append and this call.
  static void adoptAgain(RaftServer.Division division, List<LogEntryProto> entries) {
    synchronized (division) {
      try {
        new RaftState(division).adoptConfigurations(entries);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}

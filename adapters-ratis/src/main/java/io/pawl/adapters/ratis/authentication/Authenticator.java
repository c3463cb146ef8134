// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.authentication;

import java.io.IOException;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.SnapshotInfo;

/// A state machine that authenticates the entries of its log, and links them into one history. The
/// patches to Ratis reach `LogStateMachine` through this interface.
public interface Authenticator {

  /// Returns a configuration entry with a MAC, for the log or to accompany a snapshot.
  LogEntryProto withMac(LogEntryProto configuration);

  /// Returns the chain that chooses and checks the links between entries.
  LogChain chain();

  /// Blocks until all of a snapshot is known to be authentic, and throws otherwise.
  ///
  /// @param pace receives the number of bytes of each read, and may throw to give up
  void authenticate(SnapshotInfo snapshot, IntConsumer pace) throws IOException;

  /// Returns a division's state machine. Returns empty if that is not an authenticator, which
  /// happens only in tests.
  static Optional<Authenticator> of(RaftServer.Division division) {
    return division.getStateMachine() instanceof Authenticator machine
        ? Optional.of(machine)
        : Optional.empty();
  }
}

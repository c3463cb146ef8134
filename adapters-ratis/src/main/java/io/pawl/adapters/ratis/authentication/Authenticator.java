// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.authentication;

import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;

/** A state machine that authenticates the entries of its log, and links them into one history. */
public interface Authenticator {

  /** Returns a configuration entry with a MAC, for the log or to accompany a snapshot. */
  LogEntryProto withMac(LogEntryProto configuration);

  LogChain chain();

  /** Returns a division's state machine, or empty if it authenticates nothing. */
  static Optional<Authenticator> of(RaftServer.Division division) {
    return division.getStateMachine() instanceof Authenticator machine
        ? Optional.of(machine)
        : Optional.empty();
  }
}

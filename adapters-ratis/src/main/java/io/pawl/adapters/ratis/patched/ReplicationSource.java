// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patched;

import com.google.common.base.Throwables;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import org.apache.ratis.protocol.exceptions.ChecksumException;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.MD5FileUtil;

/**
 * Reports corruption in the files that a leader replicates from to its state machine. Ratis would
 * resend a corrupt snapshot, or reread a corrupt segment, forever.
 */
record ReplicationSource(StateMachine stateMachine) {

  /**
   * Checks a snapshot before it is sent. If it is corrupted during the transfer, the follower
   * rejects it, and the next attempt fails here.
   */
  void verify(SnapshotInfo snapshot) {
    for (FileInfo file : snapshot.getFiles()) {
      try {
        if (!MD5FileUtil.computeMd5ForFile(file.getPath().toFile()).equals(file.getFileDigest())) {
          throw report("The snapshot %s has changed on disk.".formatted(file.getPath()));
        }
      } catch (IOException e) {
        // An older snapshot is deleted when a new one is written.
        if (e instanceof NoSuchFileException
            && snapshot.equals(stateMachine.getStateMachineStorage().getLatestSnapshot())) {
          throw report("The snapshot %s is missing.".formatted(file.getPath()));
        }
        throw new UncheckedIOException(e);
      }
    }
  }

  private Fault report(String detail) {
    Fault corruption = new Fault(Sentinel.SNAPSHOT_MALFORMED, detail);
    stateMachine.event().notifyLogFailed(corruption, null);
    return corruption;
  }

  /** Reports a failed read if it proves corruption. A read also fails if its entry was purged. */
  void onReadFailure(RaftLogIOException failure) {
    if (Throwables.getCausalChain(failure).stream().anyMatch(ChecksumException.class::isInstance)) {
      stateMachine.event().notifyLogFailed(failure, null);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import com.google.common.base.Throwables;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.adapters.ratis.snapshot.SnapshotDirectory;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.ports.support.SectorReader;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.protocol.exceptions.ChecksumException;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachine;

/// Fails a leader's log when the leader finds corruption in the files that it replicates from.
/// Ratis would resend a corrupt snapshot, or reread a corrupt segment, forever.
public final class CorruptSourcePatch {
  private final StateMachine stateMachine;

  public CorruptSourcePatch(StateMachine stateMachine) {
    this.stateMachine = stateMachine;
  }

  /// Reports a snapshot whose content no longer matches its digest, and returns the fault.
  public Fault onSnapshotChanged(Path snapshot) {
    if (stateMachine.getStateMachineStorage() instanceof SnapshotDirectory directory) {
      directory.markDamaged(snapshot);
    }
    return reportDamagedSnapshot("The snapshot %s has changed on disk.".formatted(snapshot));
  }

  /// Reports a failure to authenticate a snapshot, if it proves that the snapshot is damaged.
  public void onAuthenticationFailure(Fault failure) {
    if (failure.sentinel() == LogError.SNAPSHOT_MALFORMED) {
      stateMachine.event().notifyLogFailed(failure, null);
    }
  }

  /// Reports a missing snapshot and throws the fault. Does nothing if the snapshot was deleted
  /// because there is a newer one.
  public void onSnapshotMissing(SnapshotInfo snapshot) {
    if (snapshot.equals(stateMachine.getStateMachineStorage().getLatestSnapshot())) {
      throw reportDamagedSnapshot(
          "The snapshot %s is missing.".formatted(snapshot.getFiles().getFirst().getPath()));
    }
  }

  private Fault reportDamagedSnapshot(String detail) {
    Fault corruption = LogError.SNAPSHOT_MALFORMED.fault(detail);
    stateMachine.event().notifyLogFailed(corruption, null);
    return corruption;
  }

  /// Reports a failed read if it proves corruption. A read also fails if its entry was purged.
  public void onLogReadFailure(RaftLogIOException failure, StoredLog log) {
    if (Throwables.getCausalChain(failure).stream().anyMatch(ChecksumException.class::isInstance)) {
      stateMachine.event().notifyLogFailed(failure, null);
    } else if (Throwables.getRootCause(failure).getClass() == IOException.class) {
      // The JDK reports a device error as a plain IOException, so look for a bad sector.
      SectorReader.findBadSector(log.directory().resolve(StoredLog.SEGMENT_DIRECTORY))
          .map(file -> LogError.LOG_DAMAGED.fault(failure, "%s has a bad sector.", file))
          .ifPresent(damage -> stateMachine.event().notifyLogFailed(damage, null));
    }
  }
}

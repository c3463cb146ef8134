// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.adapters.ratis.patched.reflect.OpenSegment;
import io.pawl.adapters.ratis.stored.StoredLog;
import io.pawl.domain.log.RequestId;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.ports.ReplicatedLog;
import io.pawl.ports.error.LogError;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.server.raftlog.RaftLog;

/** Implements {@link ReplicatedLog#compact}. */
record LogCompactor(ReplicatedLog log, RaftLog entries, Path groupDirectory) {
  /** Appended only to advance the log. Its result is ignored, so the request ID can be constant. */
  private static final Proposal NOOP = new Proposal(new RequestId(0, 0, 0), new Command.Noop());

  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
  private static final Duration PURGE_TIMEOUT = Duration.ofSeconds(10);

  void compact() {
    try {
      long last = OpenSegment.close(entries);
      // A snapshot can only end at a proposal, but the segment may end with a configuration.
      // Appending a proposal lets the snapshot cover the whole segment, and keeps the log nonempty.
      var unused = log.propose(NOOP).join();
      if (!log.readBarrier().join() || log.takeSnapshot().join().index() <= last) {
        throw LogError.NO_LEADER.fault("No entry could be committed after entry %s.", last);
      }
      awaitPurge(last);
      DurableFile.sync(groupDirectory.resolve(StoredLog.SEGMENT_DIRECTORY));
      new StoredLog(groupDirectory).discarded().clear();
      SnapshotDirectory snapshots = new SnapshotDirectory(groupDirectory);
      snapshots.deleteOldSnapshots();
      DurableFile.sync(snapshots.path());
    } catch (IOException e) {
      throw LogError.LOG_FAILED.fault(e, "Cannot compact %s.", groupDirectory);
    }
  }

  /** Ratis deletes the segments in the background, and does not report when it has finished. */
  private void awaitPurge(long index) throws IOException {
    long deadline = System.nanoTime() + PURGE_TIMEOUT.toNanos();
    while (new StoredLog(groupDirectory).firstIndex().orElse(Long.MAX_VALUE) <= index) {
      if (System.nanoTime() - deadline > 0) {
        throw new IOException("The entries up to %s were not purged.".formatted(index));
      }
      Uninterruptibles.sleepUninterruptibly(POLL_INTERVAL);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import io.pawl.adapters.ratis.patches.reflection.RatisField;
import io.pawl.adapters.ratis.patches.reflection.RatisMethod;
import java.io.IOException;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.util.AutoCloseableLock;

/// Closes a log's open segment on demand. Ratis purges only closed segments, and closes one only
/// when it is full or the term changes, so a quiet cluster would keep its entries indefinitely.
public final class UnpurgedSegmentPatch {
  private UnpurgedSegmentPatch() {}

  /// Closes the segment as Ratis does when it installs a snapshot. The next entry starts a new one.
  ///
  /// @param patchedLog the division's [PatchedLog]
  /// @return the index of the last entry in the log
  public static long close(RaftLog patchedLog) throws IOException {
    SegmentedRaftLog log = (SegmentedRaftLog) ((ForwardingLog) patchedLog).log;
    AutoCloseableLock lock = log.writeLock();
    try (lock) {
      Object cache = RatisField.LOG_CACHE.get(log);
      if (RatisMethod.GET_OPEN_SEGMENT.call(cache) instanceof LogSegment open
          && Boolean.TRUE.equals(RatisMethod.HAS_ENTRIES.call(open))) {
        RatisMethod.CLOSE_LOG_SEGMENT.call(RatisField.LOG_WORKER.get(log), open);
        RatisMethod.ROLL_OPEN_SEGMENT.call(cache, /* createNewOpen */ false);
      }
      return log.getNextIndex() - 1;
    }
  }
}

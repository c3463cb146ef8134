// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patched.reflect;

import static io.pawl.adapters.ratis.patched.reflect.Internals.field;
import static io.pawl.adapters.ratis.patched.reflect.Internals.method;

import java.lang.reflect.Method;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.util.AutoCloseableLock;

/**
 * Closes a log's open segment on demand. Ratis purges only closed segments, and closes one only
 * when it is full or the term changes, so a quiet cluster would keep its entries indefinitely.
 */
public final class OpenSegment {
  private OpenSegment() {}

  /**
   * Closes the segment as Ratis does when it installs a snapshot. The next entry starts a new one.
   *
   * @return the index of the last entry in the log
   */
  public static long close(RaftLog hooked) {
    SegmentedRaftLog log = (SegmentedRaftLog) ((ForwardingLog) hooked).log;
    AutoCloseableLock lock = log.writeLock();
    try (lock) {
      Object cache = field(log, "cache").get(log);
      Object worker = field(log, "fileLogWorker").get(log);
      if (method(cache, "getOpenSegment").invoke(cache) instanceof LogSegment open
          && (boolean) method(open, "hasEntries").invoke(open)) {
        // Both are looked up first, so that a failure cannot leave the segment half closed.
        Method closeFile = method(worker, "closeLogSegment", LogSegment.class);
        Method closeCached = method(cache, "rollOpenSegment", boolean.class);
        closeFile.invoke(worker, open);
        closeCached.invoke(cache, false);
      }
      return log.getNextIndex() - 1;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot close the log's open segment.", e);
    }
  }
}

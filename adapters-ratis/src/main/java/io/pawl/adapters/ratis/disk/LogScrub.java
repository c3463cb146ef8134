// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.ports.log.LogCipher;
import java.io.IOException;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/// Rereads the entries, the configuration and the vote of a running member. Ratis seldom reads
/// these files again, so damage would otherwise stay hidden until a restart needs them. Entries are
/// checked against their checksums, and must reach as far as the [SyncMark].
public final class LogScrub implements LogVisitor {
  private final StoredLog log;
  private final LongSupplier snapshotIndex;
  private final LogCipher cipher;
  private final IntConsumer pace;

  // How far the current pass has read.
  private String segment = "";
  private long lastIndex;

  /// @param snapshotIndex supplies the last index that the latest snapshot covers, or -1
  /// @param pace receives the size of each entry
  public LogScrub(StoredLog log, LongSupplier snapshotIndex, LogCipher cipher, IntConsumer pace) {
    this.log = log;
    this.snapshotIndex = snapshotIndex;
    this.cipher = cipher;
    this.pace = pace;
  }

  /// Throws a [Fault] if it finds damage. It first confirms the damage with a second pass, because
  /// a concurrent truncation can look like damage.
  public void run() throws IOException {
    try {
      verify();
    } catch (Fault _) {
      verify();
    }
  }

  private void verify() throws IOException {
    verifyEntries();
    verifyConfiguration();
    if (!log.voteFile().isIntact()) {
      throw LogError.VOTE_LOST.fault("%s is damaged.", log.voteFile().file());
    }
  }

  private void verifyEntries() throws IOException {
    long markBefore = readMark();
    lastIndex = RaftLog.INVALID_LOG_INDEX;
    LogReader.read(log, this);
    long inSnapshot = snapshotIndex.getAsLong();
    // A truncation during the pass lowers the mark.
    long synced = Math.min(markBefore, readMark());
    if (synced > inSnapshot && !logSpans(inSnapshot + 1, synced)) {
      throw LogError.LOG_DAMAGED.fault(
          "Entries up to %s are missing from %s.", synced, log.directory());
    }
  }

  private boolean logSpans(long first, long last) throws IOException {
    return lastIndex >= last && log.firstIndex().orElse(0) <= first;
  }

  private long readMark() throws IOException {
    return log.syncMark()
        .read()
        .orElseThrow(() -> LogError.LOG_DAMAGED.fault("%s is damaged.", log.syncMark().file()));
  }

  /// Authenticates the configuration file. Skips a file whose key is unknown, because the key may
  /// be in a snapshot that is still being loaded.
  private void verifyConfiguration() throws IOException {
    try {
      Optional<StoredEntry> entry = log.configuration().read();
      if (entry.isPresent() && !entry.get().needsUnknownKey(cipher)) {
        entry.get().verify(log.group(), cipher);
      }
    } catch (InvalidProtocolBufferException _) {
      throw LogError.LOG_DAMAGED.fault("%s is corrupt.", log.configuration().file());
    }
  }

  @Override
  public void segment(String file) {
    segment = file;
  }

  @Override
  public void entry(StoredEntry entry) {
    lastIndex = entry.index();
    pace.accept(entry.size());
  }

  @Override
  public void damaged(long offset, String reason) {
    throw LogError.LOG_DAMAGED.fault("%s, at offset %s: %s", segment, offset, reason);
  }
}

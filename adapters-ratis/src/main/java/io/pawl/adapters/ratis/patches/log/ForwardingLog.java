// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.metrics.RaftLogMetrics;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.TransactionContext;
import org.jspecify.annotations.Nullable;

/// Forwards the methods that [PatchedLog] leaves unchanged. Ratis calls them dozens of times per
/// entry, which is too often for a dynamic proxy.
abstract class ForwardingLog implements RaftLog {
  /// Ratis' own log.
  final RaftLog log;

  ForwardingLog(RaftLog log) {
    this.log = log;
  }

  @Override
  public boolean isOpened() {
    return log.isOpened();
  }

  @Override
  public @Nullable TermIndex getTermIndex(long index) {
    return log.getTermIndex(index);
  }

  @Override
  public @Nullable LogEntryProto get(long index) throws RaftLogIOException {
    return log.get(index);
  }

  @Override
  public EntryWithData getEntryWithData(long index) throws RaftLogIOException {
    return log.getEntryWithData(index);
  }

  @Override
  public LogEntryHeader[] getEntries(long startIndex, long endIndex) {
    return log.getEntries(startIndex, endIndex);
  }

  @Override
  public long getStartIndex() {
    return log.getStartIndex();
  }

  @Override
  public long getLastCommittedIndex() {
    return log.getLastCommittedIndex();
  }

  @Override
  public long getSnapshotIndex() {
    return log.getSnapshotIndex();
  }

  @Override
  public long getFlushIndex() {
    return log.getFlushIndex();
  }

  @Override
  public @Nullable TermIndex getLastEntryTermIndex() {
    return log.getLastEntryTermIndex();
  }

  @Override
  public RaftLogMetrics getRaftLogMetrics() {
    return log.getRaftLogMetrics();
  }

  @Override
  public void updateSnapshotIndex(long index) {
    log.updateSnapshotIndex(index);
  }

  @Override
  public void open(long lastIndexInSnapshot, Consumer<LogEntryProto> consumer) throws IOException {
    log.open(lastIndexInSnapshot, consumer);
  }

  @Override
  public long appendMetadata(long term, long commitIndex) {
    return log.appendMetadata(term, commitIndex);
  }

  @Override
  public CompletableFuture<Long> appendEntry(LogEntryProto entry) {
    return log.appendEntry(entry);
  }

  @Override
  public CompletableFuture<Long> appendEntry(LogEntryProto entry, TransactionContext context) {
    return log.appendEntry(entry, context);
  }

  @Override
  public String toString() {
    return log.toString();
  }
}

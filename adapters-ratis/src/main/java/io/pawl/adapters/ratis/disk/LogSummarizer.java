// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.log.LogSummary;
import io.pawl.ports.log.RaftMember;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.util.ProtoUtils;

/// Builds the [LogSummary] of a stopped member's log: where it ends, who its latest members are,
/// and whether it is complete. It needs no key, so it authenticates nothing. Damage makes the
/// summary incomplete instead of failing it, because a recovery compares damaged members too.
public final class LogSummarizer {
  private LogPosition last = new LogPosition(0, 0);
  private List<RaftMember> members = List.of();

  /// The previous members, if the configuration is a joint one.
  private List<RaftMember> oldMembers = List.of();

  /// The index of the configuration that the two lists are from.
  private long configurationIndex;

  /// False once a configuration or a position has turned out to be invalid.
  private boolean isWellFormed = true;

  private LogSummarizer() {}

  /// Reads the whole log, given the position of the latest snapshot.
  public static LogSummary read(StoredLog log, Optional<TermIndex> snapshot) throws IOException {
    LogSummarizer summarizer = new LogSummarizer();
    snapshot.ifPresent(position -> summarizer.advanceLast(position.getTerm(), position.getIndex()));
    return summarizer.summarize(
        log, snapshot.map(TermIndex::getIndex).orElse(RaftLog.INVALID_LOG_INDEX));
  }

  private LogSummary summarize(StoredLog log, long snapshotIndex) throws IOException {
    try {
      log.configuration().read().ifPresent(this::adoptIfConfiguration);
    } catch (InvalidProtocolBufferException _) {
      isWellFormed = false;
    }
    boolean isComplete =
        log.exists() && LogInspection.of(log, snapshotIndex, this::visit).isComplete();
    return new LogSummary(last, members, oldMembers, isComplete && isWellFormed);
  }

  private void visit(StoredEntry entry) {
    advanceLast(entry.term(), entry.index());
    adoptIfConfiguration(entry);
  }

  private void adoptIfConfiguration(StoredEntry entry) {
    if (entry.configuration().isEmpty() || entry.index() < configurationIndex) {
      return;
    }
    RaftConfigurationProto configuration = entry.configuration().get();
    try {
      members = membersOf(configuration.getPeersList());
      oldMembers = membersOf(configuration.getOldPeersList());
      configurationIndex = entry.index();
    } catch (IllegalArgumentException _) {
      isWellFormed = false;
    }
  }

  private static List<RaftMember> membersOf(List<RaftPeerProto> peers) {
    return ProtoUtils.toRaftPeers(peers).stream()
        .map(peer ->
            new RaftMember(peer.getId().toString(), peer.getAddress(), peer.getClientAddress()))
        .toList();
  }

  private void advanceLast(long term, long index) {
    if (term < 0) { // No leader writes such a term, and a LogPosition cannot hold it.
      isWellFormed = false;
    } else if (index >= last.index()) {
      last = new LogPosition(term, index);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.authentication;

import static java.util.Objects.requireNonNullElse;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.AppliedEntry;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.ports.log.Applier;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.function.CheckedRunnable;

/// Keeps a running member from mixing two histories (ADR 0087). Thread-safe.
///
/// If a member's disk is rolled back to a time when it was the only member, it can elect itself and
/// write different entries at terms and indexes that were already used. That second history is a
/// *fork*. Raft compares only terms and indexes, so it cannot tell the two apart. Each entry
/// therefore has a [Link] that names its history, or *lineage*. The leader chooses the links, a
/// follower checks them, and a candidate checks that its configuration belongs to its log.
public final class LogChain {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final String FORK_REMEDY =
      "Keep its data directory for analysis. If a majority is ready, remove this member, and start the node"
          + " with an empty one.";

  private final Applier applier;
  private final Supplier<ClusterVersion> clusterVersion;
  private final Supplier<RaftServer.Division> division;

  /// The lineage of each configuration that this member has found on its disk, or received.
  private final Map<ConfigurationId, Long> lineages = new ConcurrentHashMap<>();

  private volatile Optional<String> problem = Optional.empty();

  /// Identifies a configuration. Omits the previous members of a joint configuration, because
  /// `SoloElectionPatch` may drop them.
  private record ConfigurationId(long index, Set<RaftPeer> current) {
    static ConfigurationId of(RaftConfiguration members) {
      return new ConfigurationId(members.getLogEntryIndex(), Set.copyOf(members.getCurrentPeers()));
    }
  }

  public LogChain(
      Applier applier,
      Supplier<ClusterVersion> clusterVersion,
      Supplier<RaftServer.Division> division) {
    this.applier = applier;
    this.clusterVersion = clusterVersion;
    this.division = division;
  }

  // The leader chooses the links.

  /// Returns the link that follows the last entry of the log, or the state if the log is empty.
  public Link tip() throws IOException {
    LogEntryProto last = log().get(log().getNextIndex() - 1);
    return last == null ? Link.after(applier.lastApplied()) : Link.after(last);
  }

  /// Returns the link for the next entry with proposals. That is the [#tip], except for the first
  /// link of a cluster, which starts a lineage. The caller holds the server's lock.
  public Link next() throws IOException {
    Link tip = tip();
    boolean needsFirstLink = tip.isAbsent() && !clusterVersion.get().equals(ClusterVersion.INITIAL);
    if (!needsFirstLink) {
      return tip;
    }
    // The first link contains the digest of the state just before its entry. That digest is unknown
    // while earlier proposals have yet to be applied, so entries get no link until then.
    AppliedEntry state = applier.lastApplied();
    return hasOnlyConfigurationsAfter(state.position().index())
        ? withNewLineage(Link.after(state))
        : Link.NONE;
  }

  private boolean hasOnlyConfigurationsAfter(long applied) throws IOException {
    for (long index = log().getNextIndex() - 1; index > applied; index--) {
      LogEntryProto entry = log().get(index);
      if (entry == null || !entry.hasConfigurationEntry()) {
        return false;
      }
    }
    return true;
  }

  /// Adds its link to the next entry, a configuration. The caller holds the server's lock.
  public LogEntryProto link(LogEntryProto configuration) throws IOException {
    // Forget any lineage recorded for this configuration. A former leader may have sent the same
    // members at the same index, in another lineage.
    lineages.remove(ConfigurationId.of(LogProtoUtils.toRaftConfiguration(configuration)));
    Link next = next();
    boolean startsLineage = !next.isAbsent() && Link.startsLineage(configuration);
    return (startsLineage ? withNewLineage(next) : next).addTo(configuration);
  }

  private static Link withNewLineage(Link link) {
    // The low bit keeps the lineage from being NO_LINEAGE.
    return new Link(RANDOM.nextLong() | 1, link.parent());
  }

  // A follower checks what the leader sends.

  /// Refuses a leader's entries if they would join two histories. No other request may change the
  /// log meanwhile.
  public void checkAppend(AppendEntriesRequestProto request) throws IOException {
    if (request.getEntriesCount() == 0 || isDeclinedByRatis(request)) {
      return;
    }
    // Check each entry against the one that will precede it in this log. Where the term and index
    // match, Ratis keeps the existing entry instead of the leader's.
    LogEntryProto previous = log().get(request.getEntries(0).getIndex() - 1);
    for (LogEntryProto entry : request.getEntriesList()) {
      boolean breaksChain =
          previous == null ? followsOtherState(entry) : !Link.follows(entry, previous);
      if (breaksChain) {
        throw refuse(entry.getIndex());
      }
      if (hasOtherTermAt(TermIndex.valueOf(entry))) {
        refuseIfApplied(entry.getIndex());
        previous = entry;
      } else {
        previous = requireNonNullElse(log().get(entry.getIndex()), entry);
      }
    }
    request.getEntriesList().stream()
        .filter(LogEntryProto::hasConfigurationEntry)
        .forEach(this::addConfiguration);
    problem = Optional.empty();
  }

  /// Returns whether Ratis will decline a request anyway, because it is stale, or because its
  /// leader has yet to find where the logs differ.
  private boolean isDeclinedByRatis(AppendEntriesRequestProto request) {
    return request.getLeaderTerm() < division.get().getInfo().getCurrentTerm()
        || request.getEntries(0).getIndex() <= log().getLastCommittedIndex()
        || (request.hasPreviousLog() && ratisRejects(TermIndex.valueOf(request.getPreviousLog())));
  }

  /// Returns whether Ratis rejects a request because of the term of its previous entry. Ratis
  /// always accepts the position of the latest snapshot, whatever the log has at that index.
  private boolean ratisRejects(TermIndex previous) {
    SnapshotInfo snapshot = division.get().getStateMachine().getLatestSnapshot();
    return hasOtherTermAt(previous)
        && (snapshot == null || !snapshot.getTermIndex().equals(previous));
  }

  /// Returns whether an entry was written on top of another state than this member's. Returns false
  /// if the state is not at the preceding index, as while a snapshot is being loaded.
  private boolean followsOtherState(LogEntryProto entry) {
    AppliedEntry state = applier.lastApplied();
    return state.position().index() == entry.getIndex() - 1 && !Link.of(entry).continues(state);
  }

  /// Prepares for a leader's snapshot that ends at `last`, or refuses the snapshot if it would
  /// replace an applied entry.
  ///
  /// @param truncateLog runs if the log has an entry of another term at that index
  public void admitSnapshot(TermIndex last, CheckedRunnable<IOException> truncateLog)
      throws IOException {
    problem = Optional.empty();
    if (hasOtherTermAt(last)) {
      refuseIfApplied(last.getIndex());
      truncateLog.run();
    }
  }

  /// Refuses to replace an entry that was applied. Ratis would replace it after a restart, having
  /// forgotten that it was committed.
  private void refuseIfApplied(long index) throws IOException {
    long applied = applier.lastApplied().position().index();
    // An empty state reports index 0, but has not applied the entry at that index.
    if (applied > 0 && index <= applied) {
      throw refuse(index);
    }
  }

  private boolean hasOtherTermAt(TermIndex position) {
    TermIndex own = log().getTermIndex(position.getIndex());
    return own != null && !own.equals(position);
  }

  /// Records that the leader has another history, and returns the exception that refuses its
  /// request. This member normally keeps running with its files, because the leader may be the one
  /// that has forked. If this member is alone in its own configuration, it must have forked itself,
  /// so its log fails with `LOG_ENTRY_ALTERED`.
  private IOException refuse(long index) {
    String finding =
        "The leader's entry %s and this member's files are from different histories."
            .formatted(index);
    if (division.get().getRaftConf().getAllPeers().size() == 1) {
      Fault fault = LogError.LOG_ENTRY_ALTERED.fault(finding);
      division.get().getStateMachine().event().notifyLogFailed(fault, null);
    }
    problem = Optional.of(finding + " " + FORK_REMEDY);
    return new IOException(finding);
  }

  /// Returns why this member has refused the leader's latest entries, if it has.
  public Optional<String> problem() {
    return problem;
  }

  // A candidate checks its own configuration.

  /// Records a configuration that this member may adopt.
  public void addConfiguration(LogEntryProto entry) {
    lineages.put(
        ConfigurationId.of(LogProtoUtils.toRaftConfiguration(entry)), Link.of(entry).lineage());
  }

  /// Returns a reason not to request votes if the configuration and the last entry are from
  /// different lineages. This member would otherwise ask the members of one history to elect the
  /// log of another.
  public Optional<String> notReadyReason() {
    ConfigurationId configuration = ConfigurationId.of(division.get().getRaftConf());
    long lineage = lineages.getOrDefault(configuration, Link.NO_LINEAGE);
    try {
      return lineage == Link.NO_LINEAGE || lineage == tip().lineage()
          ? Optional.empty()
          : Optional.of("Its configuration and its last entry are from different lineages.");
    } catch (IOException e) {
      return Optional.of("Its last entry cannot be read. " + e.getMessage());
    }
  }

  private RaftLog log() {
    return division.get().getRaftLog();
  }
}

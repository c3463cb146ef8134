// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import io.pawl.adapters.ratis.authentication.Link;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.AppliedEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/// A summary of the log that a member authenticated before it started Ratis. It holds the facts
/// that elections depend on: the last entry, the configurations, and the lineage of the entries
/// (see [Link]).
public final class AuthenticatedHistory {
  /// For each configuration, the highest term of an authenticated entry that contains it.
  private final Map<RaftConfiguration, Long> terms = new HashMap<>();

  private final List<StoredEntry> configurations = new ArrayList<>();

  /// The entries at which the term or the lineage changes, by index. The map starts with the first
  /// entry after the last gap in the log.
  private final NavigableMap<Long, StoredEntry> runs = new TreeMap<>();

  private @Nullable StoredEntry previous;
  private long first;
  private volatile @Nullable RaftConfiguration outdated;

  /// Records the next entry of the log.
  ///
  /// @throws Fault `LOG_ENTRY_ALTERED` if it was not written after the previous one
  void append(StoredEntry entry) {
    StoredEntry before = previous;
    if (before == null || before.index() + 1 != entry.index()) {
      // The entries before a gap are dropped from the log.
      runs.clear();
      runs.put(entry.index(), entry);
    } else if (!Link.follows(entry.proto(), before.proto())) {
      throw LogError.LOG_ENTRY_ALTERED.fault(
          "Entries %s and %s are from different histories.", before.index(), entry.index());
    } else if (before.term() != entry.term() || before.link().lineage() != entry.link().lineage()) {
      runs.put(entry.index(), entry);
    }
    previous = entry;
    addConfiguration(entry);
  }

  /// Computed on demand, because Ratis interns each position in a cache of weak references.
  private TermIndex last() {
    StoredEntry entry = previous;
    return entry == null
        ? TermIndex.valueOf(0, RaftLog.INVALID_LOG_INDEX)
        : TermIndex.valueOf(entry.term(), entry.index());
  }

  /// Returns whether a state is from another history than the entries at and after its index.
  public boolean contradicts(AppliedEntry state) {
    long index = state.position().index();
    Map.Entry<Long, StoredEntry> run = runs.floorEntry(index);
    if (run == null) {
      StoredEntry next = runs.get(index + 1);
      return next != null && !next.link().continues(state);
    }
    // Compare terms only if the state has a lineage. Releases that predate lineages can leave stale
    // entries below a snapshot, whose terms differ although there was no fork.
    return index <= last().getIndex()
        && (run.getValue().link().lineage() != state.lineage()
            || (state.lineage() != 0 && run.getValue().term() != state.position().term()));
  }

  /// Records the index at which the log starts once it is repaired.
  public void setFirstIndex(long index) {
    first = index;
  }

  /// Returns every authenticated configuration.
  public List<LogEntryProto> configurations() {
    return configurations.stream().map(StoredEntry::proto).toList();
  }

  /// Records the configuration in an entry, if it has one.
  void addConfiguration(StoredEntry entry) {
    if (entry.configuration().isPresent()) {
      terms.merge(parse(entry.index(), entry.configuration().get()), entry.term(), Math::max);
      configurations.add(entry);
    }
  }

  private static RaftConfiguration parse(long index, RaftConfigurationProto members) {
    return LogProtoUtils.toRaftConfiguration(
        LogEntryProto.newBuilder().setIndex(index).setConfigurationEntry(members).build());
  }

  public boolean isEmpty() {
    return terms.isEmpty() && previous == null;
  }

  /// Returns the newest configuration at or before an index, from the log or the configuration
  /// file.
  public Optional<LogEntryProto> newestConfigurationUpTo(long index) {
    return configurations().stream()
        .filter(entry -> entry.getIndex() <= index)
        .max(Comparator.comparing(TermIndex::valueOf));
  }

  /// Checks that Ratis has loaded the log that was authenticated. Ratis reads the files again, and
  /// they may have been replaced in the meantime.
  ///
  /// @param loaded Ratis' configuration, or null if it found none
  /// @param appliedTerm the term of the last applied entry
  /// @throws Fault `LOG_ENTRY_ALTERED` if the log or the configuration differs
  public void checkLoaded(RaftLog log, @Nullable RaftConfiguration loaded, long appliedTerm) {
    TermIndex loadedLast = log.getLastEntryTermIndex();
    if ((loadedLast != null && (log.getStartIndex() < first || !loadedLast.equals(last())))
        || (loaded != null && !terms.containsKey(loaded))) {
      throw LogError.LOG_ENTRY_ALTERED.fault(
          "Ratis read entries that were not authenticated. Its log ends at %s, with configuration %s.",
          loadedLast, loaded);
    }
    if (terms.getOrDefault(loaded, 0L) < Math.max(last().getTerm(), appliedTerm)) {
      outdated = loaded;
    }
  }

  /// Returns the term in which a configuration was written, or 0 if it was not found at startup.
  public long termOf(RaftConfiguration configuration) {
    return terms.getOrDefault(configuration, 0L);
  }

  /// Returns a reason not to request votes if the configuration found at startup is still in use,
  /// and is from an earlier term than the last entry. Every term starts with a configuration entry,
  /// so such files may have been pieced together from two histories. If elected, this member would
  /// replicate the result to the cluster.
  public Optional<String> notReadyReason(RaftConfiguration current) {
    RaftConfiguration loaded = outdated;
    // The previous members are not compared, because SoloElectionPatch may have dropped them.
    return loaded != null
            && loaded.getLogEntryIndex() == current.getLogEntryIndex()
            && Set.copyOf(loaded.getCurrentPeers()).equals(Set.copyOf(current.getCurrentPeers()))
        ? Optional.of("Its configuration is older than its last entry.")
        : Optional.empty();
  }
}

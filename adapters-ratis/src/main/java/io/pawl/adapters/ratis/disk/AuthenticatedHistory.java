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
///
/// The [LogAuthenticator] builds it. Later, it is compared with the store, with the snapshot, and
/// with what Ratis has loaded.
public final class AuthenticatedHistory {
  /// For each configuration, the highest term of an authenticated entry that contains it.
  private final Map<RaftConfiguration, Long> configurationTerms = new HashMap<>();

  private final List<StoredEntry> configurations = new ArrayList<>();

  /// The first entry of each *run* of entries with the same term and lineage, by index. Entries
  /// before the last gap in the log are left out.
  private final NavigableMap<Long, StoredEntry> runStarts = new TreeMap<>();

  private @Nullable StoredEntry lastEntry;

  /// Where the log starts once it is repaired.
  private long firstIndex;

  /// The configuration that Ratis loaded, if it is from an earlier term than the last entry.
  private volatile @Nullable RaftConfiguration outdatedConfiguration;

  /// Records the next entry of the log.
  ///
  /// @throws Fault `LOG_ENTRY_ALTERED` if it was not written after the previous one
  void append(StoredEntry entry) {
    StoredEntry previous = lastEntry;
    if (previous == null || previous.index() + 1 != entry.index()) {
      // The entries before a gap are dropped from the log.
      runStarts.clear();
      runStarts.put(entry.index(), entry);
    } else if (!Link.follows(entry.proto(), previous.proto())) {
      throw LogError.LOG_ENTRY_ALTERED.fault(
          "Entries %s and %s are from different histories.", previous.index(), entry.index());
    } else if (previous.term() != entry.term()
        || previous.link().lineage() != entry.link().lineage()) {
      runStarts.put(entry.index(), entry);
    }
    lastEntry = entry;
    addConfiguration(entry);
  }

  /// Returns the position of the last entry. It is not computed for every entry, because Ratis
  /// interns each position in a cache of weak references.
  private TermIndex lastPosition() {
    StoredEntry entry = lastEntry;
    return entry == null
        ? TermIndex.valueOf(0, RaftLog.INVALID_LOG_INDEX)
        : TermIndex.valueOf(entry.term(), entry.index());
  }

  /// Returns whether a state is from another history than the entries at and after its index.
  public boolean contradicts(AppliedEntry state) {
    long index = state.position().index();
    Map.Entry<Long, StoredEntry> run = runStarts.floorEntry(index);
    if (run == null) {
      // The log starts after the state. It can only be compared if it starts directly after it.
      StoredEntry next = runStarts.get(index + 1);
      return next != null && !next.link().continues(state);
    }
    if (index > lastPosition().getIndex()) {
      return false;
    }
    // Compare terms only if the state has a lineage. Releases that predate lineages can leave stale
    // entries below a snapshot, whose terms differ although there was no fork.
    StoredEntry start = run.getValue();
    boolean hasLineage = state.lineage() != Link.NONE.lineage();
    return start.link().lineage() != state.lineage()
        || (hasLineage && start.term() != state.position().term());
  }

  /// Records the index at which the log starts once it is repaired.
  public void setFirstIndex(long index) {
    firstIndex = index;
  }

  /// Returns every authenticated configuration.
  public List<LogEntryProto> configurations() {
    return configurations.stream().map(StoredEntry::proto).toList();
  }

  /// Records the configuration in an entry, if it has one.
  void addConfiguration(StoredEntry entry) {
    if (entry.configuration().isPresent()) {
      configurationTerms.merge(
          parse(entry.index(), entry.configuration().get()), entry.term(), Math::max);
      configurations.add(entry);
    }
  }

  private static RaftConfiguration parse(long index, RaftConfigurationProto members) {
    return LogProtoUtils.toRaftConfiguration(
        LogEntryProto.newBuilder().setIndex(index).setConfigurationEntry(members).build());
  }

  /// Returns whether the member had neither an entry nor a configuration.
  public boolean isEmpty() {
    return configurationTerms.isEmpty() && lastEntry == null;
  }

  /// Returns the newest configuration at or before an index, from the log or the configuration
  /// file.
  public Optional<LogEntryProto> newestConfigurationUpTo(long index) {
    return configurations().stream()
        .filter(entry -> entry.getIndex() <= index)
        .max(Comparator.comparing(TermIndex::valueOf));
  }

  /// Checks that Ratis has loaded the log that was authenticated. Ratis reads the files again, and
  /// they may have been replaced in the meantime. Also notes an outdated configuration, for
  /// [#notReadyReason].
  ///
  /// @param loaded Ratis' configuration, or null if it found none
  /// @param appliedTerm the term of the last applied entry
  /// @throws Fault `LOG_ENTRY_ALTERED` if the log or the configuration differs
  public void checkLoaded(RaftLog log, @Nullable RaftConfiguration loaded, long appliedTerm) {
    TermIndex loadedLast = log.getLastEntryTermIndex();
    boolean hasOtherEntries =
        loadedLast != null
            && (log.getStartIndex() < firstIndex || !loadedLast.equals(lastPosition()));
    boolean hasOtherConfiguration = loaded != null && !configurationTerms.containsKey(loaded);
    if (hasOtherEntries || hasOtherConfiguration) {
      throw LogError.LOG_ENTRY_ALTERED.fault(
          "Ratis read entries that were not authenticated. Its log ends at %s, with configuration %s.",
          loadedLast, loaded);
    }
    if (configurationTerms.getOrDefault(loaded, 0L)
        < Math.max(lastPosition().getTerm(), appliedTerm)) {
      outdatedConfiguration = loaded;
    }
  }

  /// Returns the term in which a configuration was written, or 0 if it was not found at startup.
  public long termOf(RaftConfiguration configuration) {
    return configurationTerms.getOrDefault(configuration, 0L);
  }

  /// Returns a reason not to request votes if the configuration found at startup is still in use,
  /// and is from an earlier term than the last entry. Every term starts with a configuration entry,
  /// so such files may have been pieced together from two histories. If elected, this member would
  /// replicate the result to the cluster.
  public Optional<String> notReadyReason(RaftConfiguration current) {
    RaftConfiguration outdated = outdatedConfiguration;
    return outdated != null && isSame(outdated, current)
        ? Optional.of("Its configuration is older than its last entry.")
        : Optional.empty();
  }

  /// Ignores the previous members of a joint configuration, which `SoloElectionPatch` may drop.
  private static boolean isSame(RaftConfiguration one, RaftConfiguration other) {
    return one.getLogEntryIndex() == other.getLogEntryIndex()
        && Set.copyOf(one.getCurrentPeers()).equals(Set.copyOf(other.getCurrentPeers()));
  }
}

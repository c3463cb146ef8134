// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.stored;

import io.pawl.domain.fault.Fault;
import io.pawl.ports.error.LogError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * What a member authenticated before it started Ratis, as far as it decides elections: the last
 * entry and the configurations.
 */
public final class AuthenticatedHistory {
  /** The latest term in which a leader vouched for each configuration. */
  private final Map<RaftConfiguration, Long> terms = new HashMap<>();

  private final List<StoredEntry> configurations = new ArrayList<>();

  private TermIndex last = TermIndex.valueOf(0, RaftLog.INVALID_LOG_INDEX);
  private volatile @Nullable RaftConfiguration outdated;

  /** Records the next entry of the log. */
  void append(StoredEntry entry) {
    last = TermIndex.valueOf(entry.term(), entry.index());
    addConfiguration(entry);
  }

  /** Records the configuration in an entry, if it has one. */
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
    return terms.isEmpty() && last.getIndex() == RaftLog.INVALID_LOG_INDEX;
  }

  /**
   * Returns the newest configuration among the entries and the configuration file.
   *
   * @param limit the highest index to consider
   */
  public Optional<LogEntryProto> newestConfiguration(long limit) {
    return configurations.stream()
        .filter(entry -> entry.index() <= limit)
        .map(StoredEntry::proto)
        .max(Comparator.comparing(TermIndex::valueOf));
  }

  /**
   * Checks what Ratis has read. It reads the files again, and may find others than were
   * authenticated.
   *
   * @param loadedLast the last entry of Ratis' log, or null if that is empty
   * @param loaded Ratis' configuration, or null if it found none
   * @param appliedTerm the term of the last applied entry
   * @throws Fault {@code LOG_ENTRY_ALTERED} if either was not authenticated
   */
  public void checkLoaded(
      @Nullable TermIndex loadedLast, @Nullable RaftConfiguration loaded, long appliedTerm) {
    if ((loadedLast != null && loadedLast.compareTo(last) > 0)
        || (loaded != null && !terms.containsKey(loaded))) {
      throw LogError.LOG_ENTRY_ALTERED.fault(
          "Ratis read entries that were not authenticated. Its log ends at %s, with configuration %s.",
          loadedLast, loaded);
    }
    if (terms.getOrDefault(loaded, 0L) < Math.max(last.getTerm(), appliedTerm)) {
      outdated = loaded;
    }
  }

  /** Returns the term in which a stored configuration was written, or 0 for any other. */
  public long termOf(RaftConfiguration configuration) {
    return terms.getOrDefault(configuration, 0L);
  }

  /**
   * Returns why this member must not request votes under a configuration, if it must not. Every
   * term starts with a configuration entry, so an older one may have been combined with entries of
   * another history, which this member would then impose on the cluster.
   */
  public Optional<String> notReadyReason(RaftConfiguration current) {
    RaftConfiguration loaded = outdated;
    // The previous members are not compared, because SoloTerms may have dropped them.
    return loaded != null
            && loaded.getLogEntryIndex() == current.getLogEntryIndex()
            && Set.copyOf(loaded.getCurrentPeers()).equals(Set.copyOf(current.getCurrentPeers()))
        ? Optional.of("Its configuration is older than its last entry.")
        : Optional.empty();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.lifecycle;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.LogPosition;
import io.pawl.ports.log.LogSummary;
import io.pawl.ports.log.RaftMember;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The files of one simulated member.
final class SimulatedLog {
  /// A log entry. Each one repeats the configuration, and all the writes up to it.
  ///
  /// @param oldMembers not empty during joint consensus
  /// @param writes a bit for each
  record Entry(
      long term, List<RaftMember> members, List<RaftMember> oldMembers, BigInteger writes) {
    Entry plus(long newTerm, int write) {
      return new Entry(newTerm, members, oldMembers, writes.setBit(write));
    }

    boolean includes(RaftMember member) {
      return members.contains(member) || oldMembers.contains(member);
    }

    boolean isQuorum(List<RaftMember> voters) {
      return isMajority(voters, members)
          && (oldMembers.isEmpty() || isMajority(voters, oldMembers));
    }

    private static boolean isMajority(List<RaftMember> voters, List<RaftMember> of) {
      return 2 * of.stream().filter(voters::contains).count() > of.size();
    }
  }

  private static final Entry NONE = new Entry(0, List.of(), List.of(), BigInteger.ZERO);

  List<Entry> entries = new ArrayList<>();
  long term;
  boolean isIntact = true;

  /// Where a replay stops, at damage that a summary cannot see.
  int authenticEntries = Integer.MAX_VALUE;

  /// What the next start finds.
  Optional<Sentinel> damage = Optional.empty();

  Entry last() {
    return entries.isEmpty() ? NONE : entries.getLast();
  }

  LogPosition end() {
    return new LogPosition(last().term(), entries.size());
  }

  LogSummary summary() {
    return new LogSummary(end(), last().members(), last().oldMembers(), isIntact);
  }

  /// Keeps the first entries only.
  void truncate(int size) {
    entries = Lists.newArrayList(Iterables.limit(entries, size));
    isIntact = false;
  }
}

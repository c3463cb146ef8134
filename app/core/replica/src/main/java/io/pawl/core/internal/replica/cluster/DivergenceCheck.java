// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.cluster;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Finds out whether this member's state differs from that of the others. Thread-safe.
///
/// Each member keeps a *digest*, a keyed hash that stands for its state after a log entry. All
/// members apply the same entries, so their digests can only differ through a fault, such as a
/// flipped bit in memory.
public final class DivergenceCheck {
  private final ClusterView cluster;

  /// The last entry after which every member had the same digest as this one, or -1.
  private volatile long agreedIndex = -1;

  public DivergenceCheck(ClusterView cluster) {
    this.cluster = cluster;
  }

  /// Asks every member for its digest, unless all have already agreed on this entry. That spares an
  /// idle cluster the requests.
  ///
  /// @return why this member must halt: it differs from a majority, or every member responded and
  ///   no majority agrees. An unreachable member never causes a halt
  public CompletableFuture<Optional<Fault>> compareAfter(long index) {
    if (index == agreedIndex) {
      return completedFuture(Optional.empty());
    }
    return ClusterView.askEach(
            cluster.membership().members(),
            member -> cluster.peers().digest(member, index).exceptionally(_ -> Optional.empty()))
        .thenApply(responses -> judge(index, responses));
  }

  /// Groups the members by their digests. This member is one of those that were asked.
  private Optional<Fault> judge(long index, List<Optional<Long>> responses) {
    Multiset<Long> counts = HashMultiset.create();
    responses.forEach(response -> response.ifPresent(counts::add));
    int largestGroup = counts.stream().mapToInt(counts::count).max().orElse(0);
    boolean hasMajority = 2 * largestGroup > responses.size();
    boolean haveAllResponded =
        !responses.isEmpty() && responses.stream().allMatch(Optional::isPresent);
    Optional<Long> own = cluster.digestAfter(index);
    int ownGroup = own.map(counts::count).orElse(0);
    boolean isOutvoted = ownGroup > 0 && ownGroup < largestGroup;
    boolean diverges = hasMajority ? isOutvoted : haveAllResponded;
    if (diverges) {
      return Optional.of(
          ClusterError.HISTORY_DIVERGED.fault(
              "This member has diverged: after entry %s, the members have %s different states.",
              index, counts.elementSet().size()));
    }
    if (haveAllResponded && responses.stream().allMatch(own::equals)) {
      agreedIndex = index;
    }
    return Optional.empty();
  }
}

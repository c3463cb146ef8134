// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import com.google.common.collect.Range;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.commit.Read;
import io.pawl.domain.commit.Write;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// What a [Run] wants to commit: its writes, and the reads that must still be current.
///
/// @param writes the value for each key, or `Optional.empty()` to remove the row
/// @param commitBytes an upper bound on the size of the encoded reads and writes
/// @param readBytes the size of the stored rows that the members load to apply the commit
public record Changes(
    List<Read> reads, SortedMap<Bytes, Optional<Bytes>> writes, int commitBytes, int readBytes) {

  /// Returns the command that applies these changes, if the reads are still current.
  ///
  /// @param claim the ID of the transaction's claim, if it has one. The commit ends that claim
  public Commit toCommit(Optional<Long> claim) {
    List<Write> changed = new ArrayList<>();
    writes.forEach((key, value) -> changed.add(new Write(key, value)));
    return new Commit(reads, changed, readBytes, claim);
  }

  /// Exactly the keys that the run has read.
  public Footprint keysRead() {
    return Footprint.of(reads.stream().map(Changes::keysOf));
  }

  public Footprint keysWritten() {
    return Footprint.of(writes.keySet().stream().map(Footprint::rangeOf));
  }

  private static Range<Bytes> keysOf(Read read) {
    return switch (read) {
      case Read.Row row -> Footprint.rangeOf(row.key());
      case Read.Range range -> Range.closedOpen(range.from(), range.to());
    };
  }
}

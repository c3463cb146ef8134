// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

/// A read-only view of the replicated state, which is an ordered map of bytes. It is thread-safe if
/// the underlying map is.
///
/// This class also decodes the three rows that the [StateMachine] keeps for itself:
///
/// ```
/// "!applied"          term u64 | index u64 | digest u64 | [lineage u64], of the last applied entry
/// "!cluster-version"  u16; absent while it is 1
/// "!revision"         u64, the current revision
/// ```
public sealed class State implements OrderedBytes permits CommandTransaction {

  /// The key of the row that records the last applied entry. It sorts before all other keys. A
  /// store without this row is considered empty.
  public static final Bytes APPLIED = Bytes.utf8("!applied");

  /// The key of the row that [#readClusterVersion] decodes.
  public static final Bytes CLUSTER_VERSION = Bytes.utf8("!cluster-version");

  public static final Bytes REVISION = Bytes.utf8("!revision");

  private final OrderedBytes rows;

  public State(OrderedBytes rows) {
    this.rows = rows;
  }

  /// The current revision, which increases by one for each stored result and jumps on a restore.
  public long revision() {
    return counter(REVISION);
  }

  /// The version that decides which commands are accepted, and by which rules.
  public ClusterVersion clusterVersion() {
    return get(CLUSTER_VERSION).map(State::readClusterVersion).orElse(ClusterVersion.INITIAL);
  }

  /// Decodes the [#CLUSTER_VERSION] row.
  public static ClusterVersion readClusterVersion(Bytes row) {
    return Rows.parse(row, ClusterVersion::read);
  }

  /// The position of the last applied entry, or (0, 0) if there is none.
  public LogPosition applied() {
    return lastApplied().position();
  }

  public AppliedEntry lastApplied() {
    return get(APPLIED).map(State::readLastApplied).orElse(AppliedEntry.NONE);
  }

  /// Decodes the position at the start of the [#APPLIED] row, and ignores the rest.
  public static LogPosition readAppliedPosition(Bytes row) {
    return Rows.parse(
        row.prefix(2 * Long.BYTES), in -> new LogPosition(in.u64("term"), in.u64("index")));
  }

  /// Decodes the [#APPLIED] row.
  public static AppliedEntry readLastApplied(Bytes row) {
    return Rows.parse(row, State::parseLastApplied);
  }

  private static AppliedEntry parseLastApplied(ByteReader in) {
    LogPosition position = new LogPosition(in.u64("term"), in.u64("index"));
    long digest = in.u64("digest");
    boolean hasLineage = in.remaining() > 0;
    long lineage = hasLineage ? in.u64("lineage") : 0;
    // A lineage of 0 is stored by omitting the field, so that each value has only one encoding.
    in.require(!hasLineage || lineage != 0, "A stored lineage must not be 0.");
    return new AppliedEntry(position, digest, lineage);
  }

  /// The [StateDigest] as of the last applied entry.
  public long digest() {
    return lastApplied().digest();
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    rows.scan(from, visitor);
  }

  @Override
  public void scanRange(Bytes from, Bytes to, BiPredicate<Bytes, Bytes> visitor) {
    rows.scanRange(from, to, visitor);
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    return rows.get(key);
  }

  /// Reads and decodes a row.
  public <T> Optional<T> get(Bytes key, Function<ByteReader, T> parser) {
    return get(key).map(row -> Rows.parse(row, parser));
  }

  /// Reads a row that holds one number. A missing row counts as 0.
  public long counter(Bytes key) {
    return get(key).map(Rows::parseU64).orElse(0L);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.snapshot;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KekHistory;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.wire.ByteReader;
import io.pawl.ports.kek.Kek;
import java.util.List;
import java.util.Optional;

/// The key ring in a [Release5Backup].
///
/// ```
/// version u8 (1 or 2) | active_storage u32 | active_raft u32 | count u32
///   | keys, each: id u32 | purpose u8 | recorded u8 = 1 | created_at_ms u64 | revision u64
///       | has_origin u8 | [cluster_id 16] | wrapped_len u32 | wrapped
///   | only in version 2: kek_id u32 | unreleased u8 | count u8 | former KEKs, each: kek_id u32
/// ```
///
/// A key has an *origin* if it came from an earlier restore. It is then bound to that cluster, and
/// not to the one that took the backup.
///
/// @param kekHistory empty in version 1, whose keys may have been wrapped with different KEKs
record Release5Ring(
    DekId activeStorage, DekId activeRaft, List<BoundKey> keys, Optional<KekHistory> kekHistory) {
  private static final int VERSION_WITH_KEK_HISTORY = 2;

  /// A key of the ring, and what its wrapped form and its envelopes are bound to.
  record BoundKey(RingKey key, KeyBinding binding) {}

  /// @param cluster the cluster that took the backup
  static Release5Ring read(ByteReader in, ClusterId cluster) {
    int version = in.u8("version");
    return new Release5Ring(
        DekId.read(in),
        DekId.read(in),
        in.list(in.u32("count"), key -> readKey(key, cluster)),
        version == VERSION_WITH_KEK_HISTORY ? Optional.of(readHistory(in)) : Optional.empty());
  }

  private static BoundKey readKey(ByteReader in, ClusterId cluster) {
    DekId id = DekId.read(in);
    Purpose purpose = Purpose.ofCode(in.u8("purpose"));
    in.require(in.flag("recorded"), "The key has no creation time.");
    CreatedAt createdAt = new CreatedAt(in.u64("created_at_ms"));
    long addedAt = in.u64("revision");
    ClusterId origin = in.optional("has_origin", ClusterId::read).orElse(cluster);
    WrappedDek wrapped = new WrappedDek(in.blob("wrapped"));
    return new BoundKey(
        new RingKey(id, purpose, wrapped, createdAt, addedAt), new KeyBinding(origin, id, purpose));
  }

  private static KekHistory readHistory(ByteReader in) {
    KekId current = KekId.read(in);
    int unreleased = in.u8("unreleased");
    return new KekHistory(current, in.list(in.u8("count"), KekId::read), unreleased);
  }

  /// Whether a KEK wraps any of the keys. May block on that KEK.
  boolean hasKeyWrappedBy(Kek kek) {
    return keys.stream().anyMatch(it -> kek.canUnwrap(it.binding(), it.key().wrapped()));
  }
}

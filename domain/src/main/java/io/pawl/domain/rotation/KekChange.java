// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.rotation;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KekHistory;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Opcode;
import io.pawl.domain.machine.Refusal;
import io.pawl.domain.machine.RefusalCode;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.util.List;
import java.util.Optional;

/// The commands that replace the key encryption key (KEK), which wraps the keys of the [KeyRing].
///
/// 1. [Replace] stores every key wrapped with the new KEK.
/// 2. A rekey replaces every key with [KeyChange] commands, and each member erases its old files,
///    which still need the old KEK.
/// 3. [Release] records that the old KEK is no longer needed.
///
/// [KeyChangeCodec] describes the encoding.
public sealed interface KekChange extends Command {

  /// Replaces the wrapped bytes of every key, and records the KEK that has wrapped them. The keys
  /// themselves and all registrations are unchanged.
  ///
  /// @param from the id of the old KEK, as the members are configured with it. That can differ from
  ///   the recorded id, because a key service's id changes with its URL
  /// @param keys every key in the ring, in id order
  record Replace(KekId from, KekId to, List<WrappedKey> keys) implements KekChange {
    public Replace {
      keys = List.copyOf(keys);
      checkArgument(
          keys.size() >= 2 && keys.size() <= KeyRing.MAX_KEYS,
          "A key ring must have 2 to %s keys.",
          KeyRing.MAX_KEYS);
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      Optional<KeyRing> ring = KeyRing.storedIn(tx);
      if (ring.isEmpty()) {
        return Refusal.of(RefusalCode.NOT_BOOTSTRAPPED);
      }
      KeyRing existing = ring.get();
      KekHistory history = existing.kekHistory();
      if (history.former().contains(to)) {
        return Refusal.of(RefusalCode.KEK_CHANGED);
      }
      List<DekId> ringIds = Lists.transform(existing.keys(), RingKey::id);
      if (!ringIds.equals(Lists.transform(keys, WrappedKey::id))) {
        return Refusal.of(RefusalCode.KEY_RING_CHANGED, keys.size(), existing.keys().size());
      }
      for (WrappedKey key : keys) {
        if (key.wrapped().isEmpty()) {
          return Refusal.of(RefusalCode.KEY_EMPTY, key.id().value());
        }
      }
      List<WrappedDek> wrapped = Lists.transform(keys, WrappedKey::wrapped);
      if (ImmutableSet.copyOf(wrapped).size() < wrapped.size()) {
        return Refusal.of(RefusalCode.REWRAP_DUPLICATE);
      }

      // If `from` is not the recorded id, the history keeps both as ids of the old KEK.
      KekHistory next =
          history.current().equals(to) ? history : history.replacedBy(from).replacedBy(to);
      KeyTable.put(tx, existing.rewrapped(wrapped).withKekHistory(next));
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, Opcode.REPLACE_KEK);
      from.writeTo(out);
      to.writeTo(out);
      out.u32(keys.size());
      keys.forEach(key -> KeyChangeCodec.writeKey(out, key));
    }

    public static Replace read(ByteReader in) {
      CommandHeader.requireCurrentFormat(in);
      return new Replace(
          KekId.read(in), KekId.read(in), in.list(in.u32("count"), KeyChangeCodec::readKey));
    }
  }

  /// Records that no member needs a former KEK. The proposer must first have every member erase its
  /// old files, because a command cannot read them.
  ///
  /// @param current the ring's KEK before that erasure began
  record Release(KekId current) implements KekChange {
    @Override
    public StoredResult decide(CommandTransaction tx) {
      Optional<KeyRing> ring = KeyRing.storedIn(tx).filter(it -> it.currentKek().equals(current));
      if (ring.isEmpty()) {
        return Refusal.of(RefusalCode.KEK_CHANGED);
      }
      KeyTable.put(tx, ring.get().withKekHistory(ring.get().kekHistory().withAllReleased()));
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      current.writeTo(CommandHeader.write(out, Opcode.RELEASE_KEK));
    }

    public static Release read(ByteReader in) {
      return new Release(KekId.read(CommandHeader.requireCurrentFormat(in)));
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.rotation;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.KekHistory;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.machine.ClusterVersion;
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

/** The steps of replacing the KEK (ADR 0108). {@link KeyChangeCodec} describes the encoding. */
public sealed interface KekChange extends Command {

  /**
   * Rewraps every key, and records the KEK that has done so. A cluster that has been upgraded also
   * makes its first record with this command, which then leaves the keys as they are.
   *
   * @param from the id of the old KEK, as the members are configured with it. That can differ from
   *     the recorded id, because a key service's id changes with its URL
   */
  record Replace(KekId from, KekId to, Rewrap rewrap) implements KekChange {
    @Override
    public StoredResult decide(CommandTransaction tx) {
      KekHistory history =
          KeyRing.storedIn(tx).flatMap(KeyRing::kek).orElseGet(() -> KekHistory.startingWith(from));
      if (history.former().contains(to)) {
        return Refusal.of(RefusalCode.KEK_CHANGED);
      }
      KekHistory next =
          history.current().equals(to) ? history : history.replacedBy(from).replacedBy(to);
      return rewrap.applyWith(tx, Optional.of(next));
    }

    @Override
    public void writeTo(ByteWriter out) {
      rewrap.writeTo(to.writeTo(from.writeTo(CommandHeader.write(out, Opcode.REPLACE_KEK))));
    }

    public static Replace read(ByteReader in) {
      KekId from = KekId.read(CommandHeader.requireCurrentFormat(in));
      KekId to = KekId.read(in);
      if (in.u8("opcode") == Opcode.ROTATE_OR_REWRAP.code()
          && KeyChange.readRotateOrRewrap(in) instanceof Rewrap rewrap) {
        return new Replace(from, to, rewrap);
      }
      throw CoreError.ENTRY_MALFORMED.fault("Expected a rewrap.");
    }

    @Override
    public ClusterVersion since() {
      return ClusterVersion.V6;
    }
  }

  /**
   * Records that no member needs a former KEK. The proposer must first have every member erase its
   * old files, because a command cannot read them.
   *
   * @param current the ring's KEK before that erasure began
   */
  record Release(KekId current) implements KekChange {
    @Override
    public StoredResult decide(CommandTransaction tx) {
      Optional<KeyRing> ring =
          KeyRing.storedIn(tx).filter(it -> it.currentKek().equals(Optional.of(current)));
      if (ring.isEmpty()) {
        return Refusal.of(RefusalCode.KEK_CHANGED);
      }
      KeyTable.put(tx, ring.get().withKek(ring.get().kek().map(KekHistory::withAllReleased)));
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      current.writeTo(CommandHeader.write(out, Opcode.RELEASE_KEK));
    }

    public static Release read(ByteReader in) {
      return new Release(KekId.read(CommandHeader.requireCurrentFormat(in)));
    }

    @Override
    public ClusterVersion since() {
      return ClusterVersion.V6;
    }
  }

  /**
   * Replaces the wrapped bytes of every key. The keys themselves and all registrations are
   * unchanged. From cluster version 6, members propose it only as part of a {@link Replace}.
   *
   * @param keys every key in the ring, in id order
   */
  record Rewrap(CreatedAt createdAt, List<WrappedKey> keys) implements KekChange {
    static final int SUBTAG = 2;

    public Rewrap {
      keys = List.copyOf(keys);
      checkArgument(
          keys.size() >= 2 && keys.size() <= KeyRing.MAX_KEYS,
          "A key ring must have 2 to %s keys.",
          KeyRing.MAX_KEYS);
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      return KeyRing.storedIn(tx).flatMap(KeyRing::kek).isPresent()
          ? Refusal.of(RefusalCode.KEK_CHANGED)
          : applyWith(tx, Optional.empty());
    }

    private StoredResult applyWith(CommandTransaction tx, Optional<KekHistory> kek) {
      List<WrappedDek> wrapped = Lists.transform(keys, WrappedKey::wrapped);
      Optional<KeyRing> ring = KeyRing.storedIn(tx);
      if (ring.isEmpty()) {
        return Refusal.of(RefusalCode.NOT_BOOTSTRAPPED);
      }
      KeyRing existing = ring.get();
      if (!Lists.transform(existing.keys(), RingKey::id)
          .equals(Lists.transform(keys, WrappedKey::id))) {
        return Refusal.of(RefusalCode.KEY_RING_CHANGED, wrapped.size(), existing.keys().size());
      }
      for (WrappedKey key : keys) {
        if (key.wrapped().isEmpty()) {
          return Refusal.of(RefusalCode.KEY_EMPTY, key.id().value());
        }
      }
      if (ImmutableSet.copyOf(wrapped).size() < wrapped.size()) {
        return Refusal.of(RefusalCode.REWRAP_DUPLICATE);
      }
      KeyTable.put(tx, existing.rewrapped(wrapped).withKek(kek));
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      KeyChangeCodec.writeHeader(out.u8(Opcode.ROTATE_OR_REWRAP.code()), createdAt);
      out.u8(SUBTAG).u32(keys.size());
      keys.forEach(key -> KeyChangeCodec.write(out, key));
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica;

import static io.pawl.app.replica.AuthenticatedStore.MAC_KEY;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.row.OrderedBytes;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.ports.Entropy;
import io.pawl.ports.Kek;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.WriterRegistryStore.Engine;
import io.pawl.ports.support.ResourceStack;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Opens another engine's stores as {@link AuthenticatedStore}s, and manages their MAC keys. Each
 * store has its own key, which it keeps in one of its rows, wrapped by the KEK.
 */
public record AuthenticatedEngine(Engine engine, ClusterId cluster, Kek kek, Entropy entropy)
    implements Engine {

  @Override
  public String name() {
    return engine.name();
  }

  /**
   * Opens a store and authenticates all of its rows. If the KEK is being replaced, it also replaces
   * a MAC key that the old KEK wrapped.
   *
   * @throws Fault {@code STORE_CORRUPTED} if a row is not authentic or the MAC key is missing or
   *     damaged, {@code KEK_MISMATCH} if the store needs another KEK, or a failure of the engine
   */
  @Override
  public WriterRegistryStore open(Path directory) {
    WriterRegistryStore raw = engine.open(directory);
    try {
      return authenticate(raw);
    } catch (RuntimeException | Error e) {
      ResourceStack.closeAfter(e, raw);
      throw e;
    }
  }

  private WriterRegistryStore authenticate(WriterRegistryStore raw) {
    Optional<WrappedDek> wrapped =
        raw.get(MAC_KEY).filter(row -> row.length() <= WrappedDek.MAX_LENGTH).map(WrappedDek::new);
    if (wrapped.isEmpty()) {
      raw.scan(
          Bytes.EMPTY,
          (key, row) -> {
            throw new Fault(Sentinel.STORE_CORRUPTED, "The store has rows, but no MAC key.");
          });
      return rekey(raw, OrderedBytes.EMPTY);
    }
    try (SecretBytes macKey =
        kek.unwrap(binding(), wrapped.get()).orElseThrow(() -> unwrapFailure(raw))) {
      WriterRegistryStore store = new AuthenticatedStore(raw, macKey);
      store.scan(Bytes.EMPTY, (key, row) -> true);
      return kek.all().get(0).canUnwrap(binding(), wrapped.get()) ? store : rekey(raw, store);
    }
  }

  /**
   * Stores the rows under a new MAC key. The key is removed first and written last, so a crash in
   * between leaves a store that counts as corrupted, and is rebuilt.
   */
  private WriterRegistryStore rekey(WriterRegistryStore raw, OrderedBytes rows) {
    try (SecretBytes macKey = SecretBytes.filledBy(entropy::fill)) {
      WrappedDek wrapped = kek.wrapAndVerify(binding(), macKey);
      WriterRegistryStore store = new AuthenticatedStore(raw, macKey);
      raw.commit(Map.of(MAC_KEY, Optional.empty()));
      BatchWriter writer = new BatchWriter(store);
      rows.scan(
          Bytes.EMPTY,
          (key, row) -> {
            writer.put(key, Optional.of(row));
            return true;
          });
      writer.commit();
      raw.commit(Map.of(MAC_KEY, Optional.of(wrapped.bytes())));
      raw.sync();
      return store;
    }
  }

  /**
   * Tells a damaged MAC key from a wrong KEK, which must not get the store deleted. The KEK is
   * wrong if it cannot unwrap the key ring either. The ring is unauthenticated, and is not used
   * otherwise.
   */
  private Fault unwrapFailure(WriterRegistryStore raw) {
    Bytes row = AuthenticatedStore.withoutTag(raw.get(KeyRingCodec.KEY).orElse(Bytes.EMPTY));
    try (UnwrappedKeys keys = new UnwrappedKeys(kek, new Keystore(cluster))) {
      if (KeyRingCodec.decode(row) instanceof Decoded.Value<KeyRing> ring) {
        keys.refresh(ring.value());
      }
      return keys.problem()
          .orElseGet(
              () ->
                  new Fault(Sentinel.STORE_CORRUPTED, "The store's MAC key cannot be unwrapped."));
    }
  }

  private KeyBinding binding() {
    return KeyBinding.ofMacKey(cluster);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.log.LogPosition;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.State;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Entropy;
import io.pawl.ports.Kek;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.WriterRegistryStore.Engine;
import io.pawl.ports.error.KekError;
import io.pawl.ports.error.StoreError;
import io.pawl.ports.support.ResourceStack;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Opens another engine's stores as {@link EncryptedStore}s, and manages their keys. Each store has
 * its own key, which it keeps in one of its rows, wrapped by the KEK.
 *
 * @param catalog names the tables whose keys are secret
 */
public record EncryptedEngine(
    Engine engine, Catalog catalog, ClusterId cluster, Kek kek, Entropy entropy) implements Engine {

  /** Identifies a store of Pawl 1.1 or earlier, whose rows are not encrypted. */
  private static final Bytes UNENCRYPTED_MARKER = Bytes.utf8("!mac-key");

  /**
   * Returns the applied position of a store from Pawl 1.1 or earlier, without authenticating it, or
   * empty for any other store.
   */
  public static Optional<LogPosition> appliedIfUnencrypted(WriterRegistryStore raw) {
    return raw.get(UNENCRYPTED_MARKER)
        .map(
            marker -> raw.get(State.APPLIED).map(State::readApplied).orElse(new LogPosition(0, 0)));
  }

  @Override
  public String name() {
    return engine.name();
  }

  /**
   * Opens a store and verifies all of its rows. If the KEK is being replaced, it also replaces a
   * key that the old KEK wrapped.
   *
   * @throws Fault {@code STORE_CORRUPTED} if a row is forged, missing or stale, {@code
   *     KEK_MISMATCH} if the store's key cannot be unwrapped, {@code STORE_UNSUPPORTED} if the
   *     store is not encrypted, or a failure of the engine
   */
  @Override
  public EncryptedStore open(Path directory) {
    WriterRegistryStore raw = engine.open(directory);
    try {
      Optional<Bytes> key =
          raw.get(EncryptedStore.KEY).filter(row -> row.length() <= WrappedDek.MAX_LENGTH);
      return key.isPresent() ? open(raw, new WrappedDek(key.get())) : create(raw);
    } catch (RuntimeException | Error e) {
      ResourceStack.closeAfter(e, raw);
      throw e;
    }
  }

  private EncryptedStore open(WriterRegistryStore raw, WrappedDek wrapped) {
    try (SecretBytes key =
        kek.unwrap(binding(), wrapped)
            .orElseThrow(() -> KekError.KEK_MISMATCH.fault("Cannot unwrap the store's key."))) {
      EncryptedStore store = EncryptedStore.open(raw, cipher(key));
      boolean isCurrent = kek.all().size() == 1 || kek.all().get(0).canUnwrap(binding(), wrapped);
      return isCurrent ? store : withNewKey(store::rekey);
    }
  }

  private EncryptedStore create(WriterRegistryStore raw) {
    if (raw.get(UNENCRYPTED_MARKER).isPresent()) {
      throw StoreError.STORE_UNSUPPORTED.fault("The store is from Pawl 1.1 or earlier.");
    }
    raw.scan(
        Bytes.EMPTY,
        (key, row) -> {
          throw StoreError.STORE_CORRUPTED.fault("The store has rows, but no key.");
        });
    return withNewKey((cipher, wrapped) -> EncryptedStore.create(raw, cipher, wrapped));
  }

  private EncryptedStore withNewKey(BiFunction<RowCipher, WrappedDek, EncryptedStore> setUp) {
    try (SecretBytes key = SecretBytes.filledBy(entropy::fill)) {
      return setUp.apply(cipher(key), kek.wrapAndVerify(binding(), key));
    }
  }

  private RowCipher cipher(SecretBytes key) {
    return new RowCipher(key, catalog);
  }

  private KeyBinding binding() {
    return KeyBinding.ofStoreKey(cluster);
  }
}

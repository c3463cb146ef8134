// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.common.base.Stopwatch;
import com.google.crypto.tink.Aead;
import com.google.crypto.tink.subtle.AesGcmJce;
import com.google.crypto.tink.subtle.Random;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// The least that a pass over all rows can cost: the same rows in the raw storage engine, with
/// readable keys, one layer of AES-GCM, and no log.
final class Floor {
  private static final int KEY_BYTES = 32;
  private static final int VALUE_BYTES = 100;
  private static final int ROWS_PER_COMMIT = 1000;

  private final Engine engine;
  private final Path directory;
  private final int rows;
  private final Aead oldKey = new AesGcmJce(Random.randBytes(KEY_BYTES));
  private final Aead newKey = new AesGcmJce(Random.randBytes(KEY_BYTES));
  private final Map<Bytes, Optional<Bytes>> uncommitted = new HashMap<>();

  Floor(Settings settings) throws GeneralSecurityException {
    engine =
        ServiceLoader.load(Engine.class).stream()
            .map(ServiceLoader.Provider::get)
            .filter(it -> it.name().equals(settings.text("engine")))
            .findAny()
            .orElseThrow();
    directory = settings.path("data");
    rows = Integer.parseInt(settings.text("rows"));
  }

  /// Returns the milliseconds to load the rows, to scan them, and to re-encrypt them.
  List<Long> measure() {
    return List.of(
        time(this::load),
        time(store -> scan(store, (key, plaintext) -> {})),
        time(store -> scan(store, (key, plaintext) -> put(store, newKey, key, plaintext))));
  }

  /// Opens the store for each pass, so that the engine's cache is cold.
  private long time(Consumer<WriterRegistryStore> pass) {
    try (WriterRegistryStore store = engine.open(directory)) {
      Stopwatch clock = Stopwatch.createStarted();
      pass.accept(store);
      commit(store);
      store.sync();
      return clock.elapsed(MILLISECONDS);
    }
  }

  private void load(WriterRegistryStore store) {
    for (int row = 0; row < rows; row++) {
      put(store, oldKey, Bytes.utf8(Bulk.key(row)), new byte[VALUE_BYTES]);
    }
  }

  private void scan(WriterRegistryStore store, BiConsumer<Bytes, byte[]> visitor) {
    store.scan(
        Bytes.EMPTY,
        (key, row) -> {
          try {
            visitor.accept(key, oldKey.decrypt(row.toArray(), key.toArray()));
            return true;
          } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Cannot decrypt a row.", e);
          }
        });
  }

  private void put(WriterRegistryStore store, Aead aead, Bytes key, byte[] plaintext) {
    try {
      uncommitted.put(key, Optional.of(Bytes.wrap(aead.encrypt(plaintext, key.toArray()))));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Cannot encrypt a row.", e);
    }
    if (uncommitted.size() == ROWS_PER_COMMIT) {
      commit(store);
    }
  }

  private void commit(WriterRegistryStore store) {
    store.commit(uncommitted);
    uncommitted.clear();
  }
}

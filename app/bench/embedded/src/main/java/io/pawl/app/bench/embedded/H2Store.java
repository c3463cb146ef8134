// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.type.ByteArrayDataType;
import org.h2.mvstore.type.StringDataType;

/// H2's MVStore with file encryption, and without SQL. A reader can see a write before it is on
/// disk. With the default settings, a write returns at once, and a background thread saves it
/// later.
final class H2Store implements Store {
  private final MVStore store;
  private final MVMap<String, byte[]> records;
  private final Optional<GroupCommit> groupCommit;

  H2Store(Settings settings) throws IOException {
    Path file = Files.createDirectories(settings.path("data")).resolve("records.mv");
    MVStore.Builder builder =
        new MVStore.Builder()
            .fileName(file.toString())
            .encryptionKey("benchmark".toCharArray())
            .backgroundExceptionHandler((thread, failure) -> Application.exit(failure));
    store = (settings.keepsDefaults() ? builder : builder.cacheSize(Settings.CACHE_MB)).open();
    records =
        store.openMap(
            TABLE,
            new MVMap.Builder<String, byte[]>()
                .keyType(StringDataType.INSTANCE)
                .valueType(ByteArrayDataType.INSTANCE));
    groupCommit =
        settings.keepsDefaults() ? Optional.empty() : Optional.of(new GroupCommit(this::commit));
  }

  private void commit(List<GroupCommit.Write> writes) throws Exception {
    for (GroupCommit.Write write : writes) {
      write.apply();
    }
    store.commit();
    // Also waits for a save that the background thread may have begun.
    store.executeFilestoreOperation(store::sync);
  }

  @Override
  public Optional<byte[]> get(String key) {
    return read(() -> Optional.ofNullable(records.get(key)));
  }

  @Override
  public List<byte[]> scan(String from, int limit) {
    return read(() -> {
      List<byte[]> found = new ArrayList<>();
      Cursor<String, byte[]> cursor = records.cursor(from);
      while (found.size() < limit && cursor.hasNext()) {
        cursor.next();
        found.add(cursor.getValue());
      }
      return found;
    });
  }

  /// Keeps the store from reusing the space of the version that is being read.
  private <T> T read(Supplier<T> read) {
    MVStore.TxCounter version = store.registerVersionUsage();
    try {
      return read.get();
    } finally {
      store.deregisterVersionUsage(version);
    }
  }

  @Override
  public void put(Map<String, byte[]> batch) {
    write(() -> records.putAll(batch));
  }

  @Override
  public void update(String key, byte[] fields) {
    write(() -> records.put(key, Records.merge(get(key).orElseThrow(), fields)));
  }

  private void write(Runnable write) {
    if (groupCommit.isPresent()) {
      groupCommit.get().submit(write::run);
      return;
    }
    synchronized (this) {
      write.run();
    }
  }

  @Override
  public void close() {
    groupCommit.ifPresent(GroupCommit::close);
    store.close();
  }
}

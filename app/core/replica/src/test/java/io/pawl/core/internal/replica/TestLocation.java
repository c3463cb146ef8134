// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.store.StoreLocation;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.GuardedStore;
import io.pawl.ports.testkit.InMemoryStore;
import io.pawl.ports.testkit.LossyStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

/// Keeps the generations of a store in memory, where a test can watch, fail or tamper with them. It
/// fails the test if a generation is deleted while it is open.
public final class TestLocation implements StoreLocation {
  /// Receives the name of each operation on the files or an engine, and may throw to fail it.
  public volatile Consumer<String> beforeOperation = operation -> {};

  /// Receives each key that an engine looks up, or starts a scan from.
  public volatile Consumer<Bytes> beforeRead = key -> {};

  /// Receives the changes of each commit to an engine.
  public volatile Consumer<Map<Bytes, Optional<Bytes>>> beforeCommit = changes -> {};

  private final List<Files> generations = new CopyOnWriteArrayList<>();
  private volatile Optional<Files> current = Optional.empty();

  private static final class Files {
    final LossyStore rows = new LossyStore(new InMemoryStore());
    volatile boolean isOpen;
  }

  /// The rows of the current generation, as its engine has them.
  public WriterRegistryStore engineRows() {
    return current.orElseThrow().rows;
  }

  /// Like [#engineRows], for a generation that may still be unfinished.
  public WriterRegistryStore newestEngineRows() {
    return generations.getLast().rows;
  }

  public int generations() {
    return generations.size();
  }

  public long openGenerations() {
    return generations.stream().filter(files -> files.isOpen).count();
  }

  /// Loses each engine's latest commits. The store must be closed.
  ///
  /// @param lost returns how many are lost, given how many were not synced
  public void cutPower(IntUnaryOperator lost) {
    for (Files files : generations) {
      files.rows.lose(lost.applyAsInt(files.rows.unsyncedCommits()));
      files.rows.sync();
    }
  }

  @Override
  public Optional<WriterRegistryStore> openCurrent() {
    beforeOperation.accept("openCurrent");
    return current.map(this::open);
  }

  @Override
  public WriterRegistryStore createNext() {
    beforeOperation.accept("createNext");
    assertThat(generations).as("The generations").isEqualTo(current.stream().toList());
    Files next = new Files();
    generations.add(next);
    return open(next);
  }

  @Override
  public void switchToNext() {
    beforeOperation.accept("switchToNext");
    current = Optional.of(generations.getLast());
    beforeOperation.accept("syncSwitch");
  }

  @Override
  public void deleteOthers() {
    beforeOperation.accept("deleteOthers");
    for (Files files : List.copyOf(generations)) {
      if (!current.equals(Optional.of(files))) {
        assertThat(files.isOpen).as("A generation is open while it is deleted").isFalse();
        generations.remove(files);
      }
    }
  }

  @Override
  public void deleteAll() {
    beforeOperation.accept("deleteAll");
    current = Optional.empty();
    deleteOthers();
  }

  private WriterRegistryStore open(Files files) {
    files.isOpen = true;
    return new GuardedStore(
        new WriterRegistryStore() {
          @Override
          public Optional<Bytes> get(Bytes key) {
            beforeOperation.accept("get");
            beforeRead.accept(key);
            return files.rows.get(key);
          }

          @Override
          public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
            beforeOperation.accept("scan");
            beforeRead.accept(from);
            files.rows.scan(from, visitor);
          }

          @Override
          public void commit(Map<Bytes, Optional<Bytes>> changes) {
            beforeOperation.accept("commit");
            beforeCommit.accept(changes);
            synchronized (files) {
              files.rows.commit(changes);
            }
          }

          @Override
          public void sync() {
            beforeOperation.accept("sync");
            synchronized (files) {
              files.rows.sync();
            }
          }

          @Override
          public void close() {
            files.isOpen = false;
          }
        });
  }
}

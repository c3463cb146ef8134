// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static com.google.common.base.Preconditions.checkArgument;
import static io.pawl.ports.testkit.EngineFixture.scanAll;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.DirectoryLock;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.GuardedStore;
import io.pawl.ports.support.ResourceStack;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.IntConsumer;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/// The correct store into which [BrokenStores] injects defects. It keeps its rows in memory, and
/// saves them to a compressed file, whose format has a checksum. The file is in a subdirectory,
/// where the contract must find it.
///
/// It rejects everything beyond the port's limits, which shows that no rule demands more.
final class FileStore extends ForwardingStore {
  private final Path file;
  private final ResourceStack resources;
  private final Saver onSync;
  private final Saver onClose;

  /// Replaces the content of a file atomically.
  interface Saver {
    void save(Path file, Bytes content) throws IOException;
  }

  private FileStore(Path file, ResourceStack resources, Saver onSync, Saver onClose) {
    super(new InMemoryStore());
    this.file = file;
    this.resources = resources;
    this.onSync = onSync;
    this.onClose = onClose;
  }

  static Path fileIn(Path directory) {
    return directory.resolve("data/rows");
  }

  static WriterRegistryStore open(Path directory) {
    return open(directory, DurableFile::replace, DurableFile::replace);
  }

  static WriterRegistryStore open(Path directory, Saver onSync, Saver onClose) {
    ResourceStack resources = new ResourceStack();
    try {
      resources.add(DirectoryLock.acquire(directory, "lock"));
      DurableFile.createDirectories(directory.resolve("data"));
      FileStore store = new FileStore(fileIn(directory), resources, onSync, onClose);
      store.load();
      return new GuardedStore(store);
    } catch (IOException e) {
      resources.closeAfter(e);
      throw new Fault(StoreError.STORE_UNAVAILABLE, "Cannot open " + directory + ".", e);
    } catch (RuntimeException e) {
      resources.closeAfter(e);
      throw e;
    }
  }

  private void load() {
    if (Files.notExists(file)) {
      return;
    }
    Rows.parse(
            readVerified(),
            in -> in.listToEnd(each -> Map.of(each.blob("key"), Optional.of(each.blob("row")))))
        .forEach(this::commit);
  }

  private Bytes readVerified() {
    try (InputStream in = new InflaterInputStream(Files.newInputStream(file))) {
      return Bytes.wrap(in.readAllBytes());
    } catch (IOException e) {
      throw new Fault(StoreError.STORE_CORRUPTED, file + " is corrupt.", e);
    }
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    checkKey(key);
    return super.get(key);
  }

  @Override
  public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
    checkLimit("key", from.length(), MAX_KEY_BYTES);
    super.scan(from, visitor);
  }

  @Override
  public void commit(Map<Bytes, Optional<Bytes>> changes) {
    checkLimit("number of changes", changes.size(), MAX_COMMIT_CHANGES);
    checkLimit("commit", sizeOf(changes), MAX_COMMIT_BYTES);
    changes.forEach((key, row) -> {
      checkKey(key);
      checkLimit("row", row.orElse(Bytes.EMPTY).length(), MAX_ROW_BYTES);
    });
    super.commit(changes);
  }

  /// The total length of a commit's keys and rows.
  static long sizeOf(Map<Bytes, Optional<Bytes>> changes) {
    return changes.entrySet().stream()
        .mapToLong(it -> (long) it.getKey().length() + it.getValue().orElse(Bytes.EMPTY).length())
        .sum();
  }

  private static void checkKey(Bytes key) {
    checkArgument(!key.isEmpty(), "Only a scan may have an empty key.");
    checkLimit("key", key.length(), MAX_KEY_BYTES);
  }

  private static void checkLimit(String subject, long size, int limit) {
    checkArgument(size <= limit, "The %s exceeds its limit: %s > %s.", subject, size, limit);
  }

  @Override
  public void verifyFiles(IntConsumer pace) {
    if (Files.exists(file)) {
      pace.accept(readVerified().length());
    }
  }

  @Override
  public void sync() {
    save(onSync);
  }

  private void save(Saver saver) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    Deflater deflater = new Deflater(Deflater.BEST_SPEED);
    try {
      try (OutputStream out =
          new BufferedOutputStream(new DeflaterOutputStream(content, deflater))) {
        for (Map.Entry<Bytes, Bytes> row : scanAll(this).entrySet()) {
          out.write(new ByteWriter().blob(row.getKey()).blob(row.getValue()).toBytes().toArray());
        }
      }
      saver.save(file, Bytes.wrap(content.toByteArray()));
    } catch (IOException e) {
      throw new Fault(StoreError.STORE_UNAVAILABLE, "Cannot write " + file + ".", e);
    } finally {
      deflater.end();
    }
  }

  @Override
  public void close() {
    try (resources) {
      save(onClose);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static io.pawl.ports.testkit.EngineFixture.bytes;
import static io.pawl.ports.testkit.StoreFilesContract.rows;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.base.Splitter;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.StoreError;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.DirectoryLock;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.GuardedStore;
import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * The correct store into which {@link BrokenStores} injects defects. It keeps its rows in memory,
 * and saves them to a checksummed file. The file is in a subdirectory, where the contract must find
 * it.
 */
final class FileStore extends ForwardingStore {
  private final Path file;
  private final ResourceStack resources;
  private final Saver onSync;
  private final Saver onClose;

  /** Replaces the content of a file atomically. */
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
      throw new UncheckedIOException(e);
    } catch (RuntimeException e) {
      resources.closeAfter(e);
      throw e;
    }
  }

  private void load() throws IOException {
    if (Files.notExists(file)) {
      return;
    }
    Splitter.on('\n')
        .omitEmptyStrings()
        .withKeyValueSeparator('=')
        .split(readVerified())
        .forEach((key, row) -> commit(Map.of(Bytes.ofHex(key), Optional.of(Bytes.ofHex(row)))));
  }

  private String readVerified() throws IOException {
    String[] content = Files.readString(file, ISO_8859_1).split("\n", 2);
    if (content.length < 2 || !content[0].equals(checksum(content[1]))) {
      throw new Fault(StoreError.STORE_CORRUPTED, "Checksum mismatch in " + file + ".");
    }
    return content[1];
  }

  @Override
  public void verifyFiles(IntConsumer pace) {
    try {
      pace.accept(readVerified().length());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void sync() {
    save(onSync);
  }

  private void save(Saver saver) {
    StringBuilder lines = new StringBuilder();
    rows(this).forEach((key, row) -> lines.append(key.toHex() + "=" + row.toHex() + "\n"));
    try {
      saver.save(file, bytes(checksum(lines) + "\n" + lines));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String checksum(CharSequence lines) {
    return String.valueOf(bytes(lines.toString()).crc32c());
  }

  @Override
  public void close() {
    try (resources) {
      save(onClose);
    }
  }
}

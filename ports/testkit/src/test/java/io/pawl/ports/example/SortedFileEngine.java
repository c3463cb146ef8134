// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.example;

import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.support.DirectoryLock;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.GuardedStore;
import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** Keeps all rows in memory and persists them to one sorted, checksummed file. */
public final class SortedFileEngine implements WriterRegistryStore.Engine {

  @Override
  public String name() {
    return "sortedfile";
  }

  @Override
  public WriterRegistryStore open(Path directory) {
    ResourceStack resources = new ResourceStack();
    try {
      DirectoryLock lock = resources.add(DirectoryLock.acquire(directory, "pawl.lock"));
      Path file = directory.resolve("rows");
      return new GuardedStore(new SortedFile(file, lock, read(file)));
    } catch (IOException e) {
      resources.closeAfter(e);
      throw new Fault(Sentinel.STORE_UNAVAILABLE, "Cannot open " + directory + ".", e);
    } catch (RuntimeException e) {
      resources.closeAfter(e);
      throw e;
    }
  }

  private static NavigableMap<Bytes, Bytes> read(Path file) throws IOException {
    NavigableMap<Bytes, Bytes> rows = new TreeMap<>();
    if (Files.exists(file)) {
      String[] content = Files.readString(file, StandardCharsets.ISO_8859_1).split("\n", 2);
      if (content.length < 2 || !content[0].equals(checksum(content[1]))) {
        throw new Fault(Sentinel.STORE_CORRUPTED, "Checksum mismatch in " + file + ".");
      }
      for (String line : Splitter.on('\n').omitEmptyStrings().split(content[1])) {
        int end = line.indexOf(' ');
        rows.put(Bytes.ofHex(line.substring(0, end)), Bytes.ofHex(line.substring(end + 1)));
      }
    }
    return rows;
  }

  private static String checksum(String lines) {
    return Hashing.crc32c().hashString(lines, StandardCharsets.ISO_8859_1).toString();
  }

  private static final class SortedFile implements WriterRegistryStore {
    private final Path file;
    private final DirectoryLock lock;

    /** The rows as of the last commit. The map is copied on write, so readers need no lock. */
    private volatile NavigableMap<Bytes, Bytes> committed;

    SortedFile(Path file, DirectoryLock lock, NavigableMap<Bytes, Bytes> rows) {
      this.file = file;
      this.lock = lock;
      this.committed = rows;
    }

    @Override
    public Optional<Bytes> get(Bytes key) {
      return Optional.ofNullable(committed.get(key));
    }

    @Override
    public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
      for (Map.Entry<Bytes, Bytes> row : committed.tailMap(from, true).entrySet()) {
        if (!visitor.test(row.getKey(), row.getValue())) {
          return;
        }
      }
    }

    @Override
    public void commit(Map<Bytes, Optional<Bytes>> changes) {
      NavigableMap<Bytes, Bytes> rows = new TreeMap<>(committed);
      changes.forEach(
          (key, row) ->
              row.ifPresentOrElse(present -> rows.put(key, present), () -> rows.remove(key)));
      committed = rows;
    }

    @Override
    public void sync() {
      StringBuilder lines = new StringBuilder();
      committed.forEach(
          (key, row) -> lines.append(key.toHex()).append(' ').append(row.toHex()).append('\n'));
      String content = checksum(lines.toString()) + "\n" + lines;
      try {
        DurableFile.replace(file, Bytes.wrap(content.getBytes(StandardCharsets.ISO_8859_1)));
      } catch (IOException e) {
        throw new Fault(Sentinel.STORE_UNAVAILABLE, "Cannot write " + file + ".", e);
      }
    }

    @Override
    public void close() {
      try (lock) {
        sync();
      } catch (IOException e) {
        throw new Fault(Sentinel.STORE_UNAVAILABLE, "Cannot unlock " + file + ".", e);
      }
    }
  }
}

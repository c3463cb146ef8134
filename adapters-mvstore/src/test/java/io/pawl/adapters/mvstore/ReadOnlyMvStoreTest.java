// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Longs;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.Page;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reads files whose pointers an attacker has edited. `DamagedDiskProperties` covers random damage.
final class ReadOnlyMvStoreTest {
  @TempDir private Path directory;

  private long root;
  private int children;
  private long firstChild;
  private long secondChild;

  @BeforeEach
  void writeATree() {
    Map<Bytes, Optional<Bytes>> rows = new HashMap<>();
    for (int n = 0; n < 40; n++) {
      rows.put(Bytes.utf8("key-%02d".formatted(n)), Optional.of(Bytes.EMPTY));
    }
    try (WriterRegistryStore store = new MvEngine().open(directory)) {
      store.commit(rows);
    }
    try (MVStore store = new MVStore.Builder().fileName(file().toString()).readOnly().open()) {
      Page<byte[], byte[]> page = MvStore.openRows(store).getRootPage();
      root = page.getPos();
      children = page.getRawChildPageCount();
      firstChild = page.getChildPagePos(0);
      secondChild = page.getChildPagePos(1);
    }
  }

  @Test
  void a_cycle_of_pages_is_corruption() throws IOException {
    // The pointers are followed by a count of rows for each child, of one byte here. MVStore
    // asserts
    // that those add up, so the other children must seem empty.
    byte[] content = Files.readAllBytes(file());
    int counts = offsetOf(firstChild, content) + children * Long.BYTES;
    Arrays.fill(content, counts + 1, counts + children, (byte) 0);
    Files.write(file(), content);
    redirect(firstChild, root);

    try (WriterRegistryStore.ReadOnly store = new MvEngine().openReadOnly(directory)) {
      assertCorrupted(() -> store.get(Bytes.utf8("key-00")), "cycle");
      assertCorrupted(() -> store.scan(Bytes.EMPTY, (_, _) -> true), "cycle");
    }
  }

  @Test
  void a_scan_visits_no_page_twice() throws IOException {
    redirect(secondChild, firstChild);

    try (WriterRegistryStore.ReadOnly store = new MvEngine().openReadOnly(directory)) {
      assertCorrupted(() -> store.scan(Bytes.EMPTY, (_, _) -> true), "out of order");
    }
  }

  private Path file() {
    return directory.resolve("rows.mv");
  }

  private void redirect(long pointer, long target) throws IOException {
    byte[] content = Files.readAllBytes(file());
    ByteBuffer.wrap(content).putLong(offsetOf(pointer, content), target);
    Files.write(file(), content);
  }

  private static int offsetOf(long pointer, byte[] content) {
    return new String(content, StandardCharsets.ISO_8859_1)
        .indexOf(new String(Longs.toByteArray(pointer), StandardCharsets.ISO_8859_1));
  }

  private static void assertCorrupted(ThrowingCallable read, String finding) {
    assertThatThrownBy(read).hasMessageContainingAll("STORE_CORRUPTED", finding);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.common.io.MoreFiles;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.kek.KekReplacement;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.testkit.InMemoryKek;
import io.pawl.ports.testkit.InMemoryStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new KEK makes a member replace the directory of its store. */
final class StoreRewriteTest {
  private static final Kek NEXT = new InMemoryKek(2);
  private static final Map<Bytes, Bytes> ROWS = Map.of(Bytes.utf8("key"), Bytes.utf8("row"));

  @TempDir Path home;

  private final MovableEngine engine = new MovableEngine();

  @BeforeEach
  void storeRows() throws IOException {
    Files.createDirectory(home.resolve("store"));
    try (WriterRegistryStore store = open(TestStates.KEK)) {
      store.commit(Maps.transformValues(ROWS, Optional::of));
    }
  }

  @Test
  void only_the_copy_remains() throws IOException {
    open(new KekReplacement(NEXT, TestStates.KEK)).close();

    assertThat(MoreFiles.listFiles(home)).containsExactly(home.resolve("store"));
    assertThat(TestStates.rows(open(NEXT))).isEqualTo(ROWS);
  }

  @Test
  void a_crash_between_the_renames_loses_no_row() throws IOException {
    Files.move(home.resolve("store"), home.resolve("store.pawl-new"));
    Files.createDirectory(home.resolve("store.pawl-old"));
    assertThat(EncryptedEngine.directoriesOf(home.resolve("store")))
        .containsAll(MoreFiles.listFiles(home));

    assertThat(TestStates.rows(open(TestStates.KEK))).isEqualTo(ROWS);
  }

  private WriterRegistryStore open(Kek kek) {
    return new EncryptedEngine(
            engine, TestStates.CATALOG, TestStates.CLUSTER, kek, TestStates.ENTROPY)
        .open(home.resolve("store"));
  }

  /** A file in each directory names its store, so that the rows follow a rename. */
  private static final class MovableEngine implements Engine {
    private final Map<String, InMemoryStore> stores = new HashMap<>();

    @Override
    public String name() {
      return "movable";
    }

    @Override
    public WriterRegistryStore open(Path directory) {
      Path id = directory.resolve("id");
      try {
        if (Files.notExists(id)) {
          Files.writeString(id, "store " + stores.size());
        }
        return stores.computeIfAbsent(Files.readString(id), any -> new InMemoryStore());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}

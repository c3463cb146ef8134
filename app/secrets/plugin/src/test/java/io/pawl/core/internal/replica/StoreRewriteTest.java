// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import com.google.common.reflect.Reflection;
import io.pawl.core.internal.node.directory.Engines;
import io.pawl.core.internal.replica.store.EncryptedEngine;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.secrets.plugin.Features;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Interrupts the rewrite of a store, which has neither a snapshot nor a log to fall back on. */
@Tag("faults")
final class StoreRewriteTest {
  private static final String NAME = "codename";
  private static final Bytes KEY = Bytes.utf8("!policy|" + NAME);
  private static final Bytes ROW = Bytes.utf8("denied");

  @TempDir Path directory;

  static Stream<Engine> engines() {
    return Engines.installed().stream();
  }

  @ParameterizedTest
  @MethodSource("engines")
  void a_crash_after_any_call_to_the_engine_loses_nothing(Engine engine) throws IOException {
    Path home = storeWithReadableName(engine, "home");
    List<Path> crashes = new ArrayList<>();
    Step crash =
        () -> {
          Path image = directory.resolve("crash" + crashes.size());
          TestDirectories.copy(home, image);
          crashes.add(image);
        };

    open(new Observed(engine, crash), Features.CATALOG, home).close();

    assertThat(crashes)
        .anyMatch(image -> Files.exists(image.resolve("store.pawl-new")))
        .anyMatch(image -> Files.exists(image.resolve("store.pawl-old")));
    for (Path image : crashes) {
      assertRewrites(engine, image);
    }
  }

  @ParameterizedTest
  @MethodSource("engines")
  void a_crash_between_the_renames_loses_nothing(Engine engine) throws IOException {
    Path rewritten = storeWithReadableName(engine, "rewritten");
    assertRewrites(engine, rewritten);
    Path home = storeWithReadableName(engine, "home");

    Files.move(rewritten.resolve("store"), home.resolve("store.pawl-new"));
    Files.move(home.resolve("store"), home.resolve("store.pawl-old"));

    assertRewrites(engine, home);
  }

  @ParameterizedTest
  @MethodSource("engines")
  void a_copy_that_fills_the_disk_is_deleted(Engine engine) throws IOException {
    Path home = storeWithReadableName(engine, "home");
    Step full =
        () -> {
          if (Files.exists(home.resolve("store.pawl-new"))) {
            throw StoreError.STORE_UNAVAILABLE.fault("No space left on device.");
          }
        };

    assertThatThrownBy(() -> open(new Observed(engine, full), Features.CATALOG, home))
        .hasMessageStartingWith("STORE_UNAVAILABLE");

    assertThat(MoreFiles.listFiles(home)).containsExactly(home.resolve("store"));
    assertRewrites(engine, home);
  }

  private Path storeWithReadableName(Engine engine, String name) throws IOException {
    Path home = directory.resolve(name);
    try (WriterRegistryStore store = open(engine, TestStates.CATALOG, home)) {
      store.commit(Map.of(KEY, Optional.of(ROW)));
    }
    assertThat(TestDirectories.filesContaining(NAME, home)).isNotEmpty();
    return home;
  }

  private static void assertRewrites(Engine engine, Path home) throws IOException {
    try (WriterRegistryStore store = open(engine, Features.CATALOG, home)) {
      assertThat(TestStates.rows(store)).isEqualTo(Map.of(KEY, ROW));
    }
    assertThat(MoreFiles.listFiles(home)).containsExactly(home.resolve("store"));
    assertThat(TestDirectories.filesContaining(NAME, home)).isEmpty();
  }

  private static WriterRegistryStore open(Engine engine, Catalog catalog, Path home)
      throws IOException {
    return new EncryptedEngine(
            engine, catalog, TestStates.CLUSTER, TestStates.KEK, TestStates.ENTROPY)
        .open(Files.createDirectories(home.resolve("store")));
  }

  private interface Step {
    void run() throws IOException;
  }

  /** Runs a step before it opens a store, and after each call to one. */
  private record Observed(Engine engine, Step step) implements Engine {
    @Override
    public String name() {
      return engine.name();
    }

    @Override
    public WriterRegistryStore open(Path directory) {
      try {
        step.run();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      WriterRegistryStore store = engine.open(directory);
      return Reflection.newProxy(
          WriterRegistryStore.class,
          (proxy, method, arguments) -> {
            Object result = method.invoke(store, arguments);
            step.run();
            return result;
          });
    }
  }
}

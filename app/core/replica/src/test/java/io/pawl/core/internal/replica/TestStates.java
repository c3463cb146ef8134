// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import com.google.common.collect.Maps;
import io.pawl.core.internal.replica.store.EncryptedEngine;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.key.KeyRingSlice;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.RegistrySlice;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.log.Applier;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.ports.system.Entropy;
import io.pawl.ports.testkit.InMemoryKek;
import io.pawl.ports.testkit.InMemoryStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Builds replicated states whose keys a KEK can unwrap, without a log. */
public final class TestStates {
  public static final ClusterId CLUSTER = new ClusterId(1, 2);
  public static final Catalog CATALOG =
      new Catalog(List.of(new RegistrySlice(), new KeyRingSlice()));
  public static final Kek KEK = new InMemoryKek(1);
  public static final Entropy ENTROPY = new SystemEntropy();

  private TestStates() {}

  /** Opens an in-memory store as a member would open the files of an engine. */
  public static WriterRegistryStore open(WriterRegistryStore disk, Kek kek) {
    return open(disk, CATALOG, kek);
  }

  public static WriterRegistryStore open(WriterRegistryStore disk, Catalog catalog, Kek kek) {
    try {
      Path home = Files.createTempDirectory("pawl-store");
      try {
        Path directory = Files.createDirectory(home.resolve("store"));
        Engine engine = new InMemoryEngine(directory, disk, new InMemoryStore());
        return new EncryptedEngine(engine, catalog, CLUSTER, kek, ENTROPY).open(directory);
      } finally {
        TestDirectories.delete(home);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Keeps a store in {@code disk}, even after a rewrite has replaced it with {@code copy}. */
  private record InMemoryEngine(Path home, WriterRegistryStore disk, WriterRegistryStore copy)
      implements Engine {
    @Override
    public String name() {
      return "memory";
    }

    @Override
    public WriterRegistryStore open(Path directory) {
      if (!directory.equals(home)) {
        return copy;
      }
      if (!rows(copy).isEmpty()) {
        disk.commit(Maps.transformValues(rows(disk), row -> Optional.empty()));
        disk.commit(Maps.transformValues(rows(copy), Optional::of));
      }
      return disk;
    }
  }

  /** A catalog in which the tables with these prefixes have secret keys. */
  public static Catalog catalogHiding(Set<String> prefixes) {
    List<TableSpec> tables =
        prefixes.stream()
            .map(Bytes::utf8)
            .map(TableSpec::index)
            .map(TableSpec::withSecretKeys)
            .toList();
    return new Catalog(List.of(schema -> schema.tables(tables)));
  }

  public static StoreApplier bootstrap(WriterRegistryStore store) {
    return bootstrap(CATALOG, store, KEK);
  }

  /** Applies a bootstrap to an empty store, as entry 1. */
  public static StoreApplier bootstrap(Catalog catalog, WriterRegistryStore store, Kek kek) {
    StoreApplier applier = new StoreApplier(catalog, CLUSTER, store, kek::unwrap);
    apply(
        applier,
        new KeyChange.Bootstrap(
            new CreatedAt(1),
            newKey(kek, 1, Purpose.STORAGE),
            newKey(kek, 2, Purpose.RAFT),
            List.of(),
            ClusterVersion.SUPPORTED,
            Optional.empty()));
    return applier;
  }

  /** Overwrites the cluster version, which no command can lower. */
  static void setClusterVersion(WriterRegistryStore store, ClusterVersion version) {
    Bytes row = version.writeTo(new ByteWriter()).toBytes();
    store.commit(Map.of(State.CLUSTER_VERSION, Optional.of(row)));
  }

  /** Applies a command as the next entry, and requires that it is accepted. */
  public static void apply(StoreApplier applier, Command command) {
    long index = applier.applied().index() + 1;
    Proposal proposal = new Proposal(new RequestId(0, 0, index), command);
    var unused =
        applier
            .apply(new Applier.Entry(new LogPosition(1, index), List.of(proposal)))
            .get(0)
            .orThrow();
  }

  public static WrappedKey newKey(Kek kek, long id, Purpose purpose) {
    KeyBinding binding = new KeyBinding(CLUSTER, new DekId(id), purpose);
    try (SecretBytes key = SecretBytes.filledBy(ENTROPY::fill)) {
      return new WrappedKey(binding.id(), kek.wrap(binding, key));
    }
  }

  public static Map<Bytes, Bytes> rows(OrderedBytes store) {
    Map<Bytes, Bytes> rows = new TreeMap<>();
    store.scan(Bytes.EMPTY, (key, row) -> rows.put(key, row) == null);
    return rows;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pawl.core.internal.replica.snapshot.KeyUnwrapper;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.Applier;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.testkit.LossyStore;
import io.pawl.secrets.features.state.model.SystemUnderTest;
import io.pawl.secrets.plugin.Features;
import io.pawl.secrets.server.state.access.AccessSlice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;

/**
 * A {@link StoreApplier} on a real storage engine, with an in-memory list in place of Raft's log.
 *
 * <p>After a fault, it recovers as a member does, from its snapshot and the entries that follow.
 * Recovery must reproduce the original results and byte-identical rows, including the digest.
 */
final class TestReplica implements SystemUnderTest {
  private static final List<Engine> ENGINES =
      ImmutableList.copyOf(ServiceLoader.load(Engine.class));

  /** The model's wrapped keys are arbitrary bytes, which no KEK could unwrap. */
  private static final KeyUnwrapper FAKE_KEYS =
      (binding, wrapped) -> Optional.of(SecretBytes.filledBy(key -> Arrays.fill(key, (byte) 1)));

  private record Entry(LogPosition position, List<Proposal> proposals, List<Result> results) {}

  private final Path directory = createTempDirectory();

  /** The entries after the snapshot. */
  private final List<Entry> log = new ArrayList<>();

  private ClusterId cluster = new ClusterId(1, 1);
  private long lastIndex;
  private int swaps;
  private Optional<Path> snapshot = Optional.empty();
  private Optional<DekId> snapshotKey = Optional.empty();
  private LossyStore disk;
  private LocalStore store;
  private StoreApplier applier;

  TestReplica() {
    open();
  }

  private void open() {
    Engine engine = ENGINES.get(swaps % ENGINES.size());
    try {
      Path files = Files.createDirectories(directory.resolve("store-" + swaps));
      disk = new LossyStore(engine.open(files));
      store = TestStates.open(disk, Features.CATALOG, TestStates.CACHED);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    applier = new StoreApplier(Features.CATALOG, cluster, store, FAKE_KEYS);
  }

  @Override
  public List<Result> apply(List<Proposal> entry) {
    LogPosition position = new LogPosition(1, ++lastIndex);
    List<Result> results = applier.apply(new Applier.Entry(position, entry));
    log.add(new Entry(position, entry, results));
    return results;
  }

  @Override
  public ClusterId restoreFromBackup(KeyChange.Bootstrap keys, boolean keepTokens) {
    takeSnapshot();
    ClusterId origin = cluster;
    cluster = new ClusterId(origin.high(), origin.low() + 1);
    applier = new StoreApplier(Features.CATALOG, cluster, store, FAKE_KEYS);
    applier.restore(
        snapshot.orElseThrow(), keepTokens ? tx -> {} : AccessSlice::removeCredentials, () -> keys);
    lastIndex = 1;
    takeSnapshot();
    return origin;
  }

  @Override
  public OrderedBytes rows() {
    return applier.readableState();
  }

  /** Takes a snapshot and truncates the log, so a later crash must not lose these entries. */
  void takeSnapshot() {
    if (KeyTable.ring(Features.CATALOG.state(store)).isEmpty()) {
      return;
    }
    Path file = directory.resolve("snapshot-%s-%s".formatted(cluster, lastIndex));
    assertThat(applier.writeSnapshot(file)).isEqualTo(new LogPosition(1, lastIndex));
    snapshot = Optional.of(file);
    snapshotKey = KeyTable.ring(Features.CATALOG.state(store)).map(KeyRing::activeRaft);
    log.clear();
  }

  /** Restarts without the most recent unsynced commits. */
  void crash(int lostCommits) {
    recoverFrom(
        () -> {
          disk.lose(lostCommits);
          store.close();
          open();
        });
  }

  /** Installs the snapshot over a store that has other rows, all of which it must replace. */
  void installSnapshot() {
    // A member rejects a snapshot under a retired key, and replaces it from its store.
    if (snapshotKey
        .filter(key -> KeyTable.isRetired(Features.CATALOG.state(store), key))
        .isPresent()) {
      takeSnapshot();
    }
    recoverFrom(() -> snapshot.ifPresent(applier::readSnapshot));
  }

  /** Restarts with an empty store of the next engine. */
  void swapEngine() {
    recoverFrom(
        () -> {
          store.close();
          swaps++;
          open();
          snapshot.ifPresent(applier::readSnapshot);
        });
  }

  /** Redelivers the whole log after the fault. Entries that survived it must be skipped. */
  private void recoverFrom(Runnable fault) {
    Map<String, String> before = dump();
    fault.run();
    long survived = applier.applied().index();
    for (Entry entry : log) {
      assertThat(applier.apply(new Applier.Entry(entry.position(), entry.proposals())))
          .as("results of redelivering %s", entry.position())
          .isEqualTo(entry.position().index() <= survived ? List.of() : entry.results());
    }
    assertThat(dump()).as("rows after recovery").isEqualTo(before);
  }

  private Map<String, String> dump() {
    Map<String, String> rows = new TreeMap<>();
    store.scan(Bytes.EMPTY, (key, row) -> rows.put(key.toHex(), row.toHex()) == null);
    return rows;
  }

  private static Path createTempDirectory() {
    try {
      return Files.createTempDirectory("pawl-model");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    store.close();
    try {
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.registry;

import static io.pawl.registry.Fixtures.IN_THE_SLOT_OF_ALPHA;
import static io.pawl.registry.Fixtures.registration;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.adapters.mvstore.MvEngine;
import io.pawl.adapters.rocksdb.RocksEngine;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.RegistrationOutcome.Advanced;
import io.pawl.domain.registry.RegistrationOutcome.Cloned;
import io.pawl.domain.registry.RegistrationOutcome.EpochRollback;
import io.pawl.domain.registry.RegistrationOutcome.Inserted;
import io.pawl.domain.registry.RegistrationOutcome.Replayed;
import io.pawl.domain.registry.RegistrationOutcome.SlotCollision;
import io.pawl.domain.registry.WriterRow;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.support.ResourceStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Examples on real Ratis, over loopback, with both real engines.
@Execution(ExecutionMode.CONCURRENT)
final class RegistryMemberTest {
  private static final Engine ROCKSDB = new RocksEngine();
  private static final Engine MVSTORE = new MvEngine();
  private static final Registration ALPHA =
      registration("alpha", /* epoch= */ 5, /* incarnation= */ 1);

  private final ResourceStack running = new ResourceStack();
  private final Cluster cluster;

  RegistryMemberTest(@TempDir Path directory) throws IOException {
    cluster = Fixtures.newCluster(directory.resolve("home"));
  }

  @AfterEach
  void stopMembers() {
    running.close();
  }

  @Test
  void every_outcome_reaches_the_writer_through_any_member() throws IOException {
    RegistryMember first = start(1, ROCKSDB);
    RegistryMember second = start(2, MVSTORE);
    RegistryMember third = start(3, ROCKSDB);
    Registration restart = registration("alpha", 6, 2);
    WriterRow row = WriterRow.first(ALPHA).advancedBy(restart);

    // On a slow machine, a member may have retried, and then sees its first attempt as replayed.
    assertThat(first.register(ALPHA))
        .isIn(new Inserted(WriterRow.first(ALPHA)), new Replayed(WriterRow.first(ALPHA)));
    assertThat(second.register(restart)).isIn(new Advanced(row), new Replayed(row));
    assertThat(third.register(restart)).isEqualTo(new Replayed(row));
    assertThat(first.register(registration("alpha", 6, 3))).isEqualTo(new Cloned(row));
    assertThat(second.register(registration("alpha", 5, 4))).isEqualTo(new EpochRollback(row));
    assertThat(third.register(registration(IN_THE_SLOT_OF_ALPHA, 7, 5)))
        .isEqualTo(new SlotCollision(row));
  }

  @Test
  void the_log_replays_what_the_stores_lost_in_a_crash() throws IOException {
    Process crash =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + cluster.home(),
                "-cp",
                System.getProperty("java.class.path"),
                RegisterAndCrash.class.getName(),
                cluster.home().toString())
            .redirectErrorStream(true)
            .start();
    assertThat(crash.getInputStream()).asString(ISO_8859_1).contains("Registered");
    try (WriterRegistryStore store = ROCKSDB.open(fileOf(1, "store-rocksdb"))) {
      assertThat(new RegistryApplier(cluster.id(), store).find(ALPHA.rowKey())).isEmpty();
    }
    assertThatThrownBy(() -> MVSTORE.open(fileOf(2, "store-mvstore")))
        .hasMessageContaining("STORE_CORRUPTED");

    List<RegistryMember> members = List.of(start(1, ROCKSDB), start(2, MVSTORE));

    assertThat(members)
        .allSatisfy(
            member -> assertThat(member.find(ALPHA.rowKey())).contains(WriterRow.first(ALPHA)));
  }

  /// Ends its process as `kill -9` would, once both members have applied a registration.
  static final class RegisterAndCrash {
    private RegisterAndCrash() {}

    static void main(String[] args) throws IOException {
      try {
        Cluster cluster = Cluster.open(Path.of(args[0]));
        RegistryMember first = RegistryMember.start(cluster, cluster.members().get(0), ROCKSDB);
        RegistryMember second = RegistryMember.start(cluster, cluster.members().get(1), MVSTORE);
        var _ = first.register(ALPHA);
        if (first.find(ALPHA.rowKey()).isPresent() && second.find(ALPHA.rowKey()).isPresent()) {
          IO.println("Registered");
        }
      } catch (RuntimeException e) {
        IO.println(e);
      }
      Runtime.getRuntime().halt(1);
    }
  }

  @Test
  void a_member_whose_store_fails_halts_and_applies_the_entry_after_a_restart() throws IOException {
    RegistryMember first = start(1, ROCKSDB);
    start(2, ROCKSDB);
    RegistryMember failing = start(3, MVSTORE);
    // Before its first write, MVStore checks that its directory is still in place.
    Files.move(fileOf(3, "store-mvstore"), fileOf(3, "unmounted"));

    assertThat(first.register(ALPHA).row()).isEqualTo(WriterRow.first(ALPHA));

    assertThatThrownBy(() -> failing.find(ALPHA.rowKey()))
        .hasMessageContainingAll("DIRECTORY_REPLACED", "Cannot apply the entry");
    failing.close();
    Files.move(fileOf(3, "unmounted"), fileOf(3, "store-mvstore"));
    assertThat(start(3, MVSTORE).find(ALPHA.rowKey())).contains(WriterRow.first(ALPHA));
  }

  @Test
  void a_lagging_member_receives_a_snapshot_and_can_rebuild_from_it_on_another_engine()
      throws IOException {
    RegistryMember first = start(1, ROCKSDB);
    RegistryMember second = start(2, MVSTORE);
    var _ = first.register(ALPHA);
    first.compact();
    second.compact();
    assertThat(segmentsWith(ALPHA)).isEmpty();

    try (RegistryMember lagging = start(3, MVSTORE)) {
      assertThat(lagging.find(ALPHA.rowKey())).contains(WriterRow.first(ALPHA));
    }

    first.close();
    assertThat(start(3, ROCKSDB).register(registration("alpha", 5, 2)))
        .isEqualTo(new Cloned(WriterRow.first(ALPHA)));
  }

  @Test
  void a_member_refuses_a_log_that_its_key_does_not_authenticate() throws IOException {
    try (RegistryMember first = start(1, MVSTORE);
        var _ = start(2, MVSTORE)) {
      var _ = first.register(ALPHA);
    }
    assertThat(segmentsWith(ALPHA)).hasSize(2);
    ClusterKey otherKey = new ClusterKey(cluster.id(), new byte[32]);
    Cluster withOtherKey = new Cluster(cluster.home(), cluster.id(), otherKey, cluster.members());

    assertThatThrownBy(
            () -> RegistryMember.start(withOtherKey, cluster.members().getFirst(), MVSTORE))
        .hasMessageContaining("LOG_ENTRY_ALTERED");
  }

  @Test
  void a_member_refuses_the_store_of_another_cluster() throws IOException {
    Cluster other = Fixtures.newCluster(cluster.home().resolveSibling("other"));
    for (Cluster each : List.of(cluster, other)) {
      try (RegistryMember first = RegistryMember.start(each, each.members().get(0), MVSTORE);
          var _ = RegistryMember.start(each, each.members().get(1), MVSTORE)) {
        var _ = first.register(ALPHA);
        assertThat(first.find(ALPHA.rowKey())).isPresent();
      }
    }
    Files.move(fileOf(1, "store-mvstore"), fileOf(1, "own-store"));
    Files.move(other.home().resolve("member-1/store-mvstore"), fileOf(1, "store-mvstore"));

    assertThatThrownBy(() -> start(1, MVSTORE))
        .hasMessageContaining("store belongs to another cluster");
  }

  @Test
  void a_damaged_cluster_file_is_named() throws IOException {
    Path file = cluster.home().resolve("cluster");
    byte[] content = Files.readAllBytes(file);
    content[20] ^= 1;
    Files.write(file, content);

    assertThatThrownBy(() -> Cluster.open(cluster.home()))
        .hasMessageContaining(file + " is damaged");
  }

  @Test
  void a_member_that_has_lost_its_log_does_not_start() throws IOException {
    MoreFiles.deleteDirectoryContents(fileOf(1, "log"), RecursiveDeleteOption.ALLOW_INSECURE);

    assertThatThrownBy(() -> start(1, MVSTORE))
        .hasMessageContaining("The log of member-1 is missing");
  }

  @Test
  void a_store_that_cannot_be_closed_is_reported() throws IOException {
    RegistryMember member = start(1, MVSTORE);
    // The engine records a clean shutdown in a file of this name.
    Files.createDirectories(fileOf(1, "store-mvstore/pawl.closed/obstacle"));

    assertThatThrownBy(member::close).hasMessageContaining("STORE_UNAVAILABLE");
  }

  @Test
  void a_member_does_not_start_twice_even_on_another_engine() throws IOException {
    start(1, MVSTORE);

    assertThatThrownBy(() -> start(1, ROCKSDB)).hasMessageContaining("STORE_LOCKED");
  }

  @Test
  void a_cluster_is_neither_created_twice_nor_by_opening_it() {
    assertThatThrownBy(() -> Fixtures.newCluster(cluster.home()))
        .hasMessageContaining("already exists");
    assertThatThrownBy(() -> Cluster.open(cluster.home().resolve("typo")))
        .hasMessageContaining("No cluster");
  }

  @CanIgnoreReturnValue
  private RegistryMember start(int number, Engine engine) throws IOException {
    return running.add(RegistryMember.start(cluster, cluster.members().get(number - 1), engine));
  }

  private Path fileOf(int member, String name) {
    return cluster.directoryOf(cluster.members().get(member - 1)).resolve(name);
  }

  /// Returns the files of the members' logs that hold a registration.
  private List<Path> segmentsWith(Registration registration) throws IOException {
    String encoded =
        new String(registration.writeTo(new ByteWriter()).toBytes().toArray(), ISO_8859_1);
    List<Path> found = new ArrayList<>();
    for (Path file : MoreFiles.fileTraverser().breadthFirst(cluster.home())) {
      if (file.getFileName().toString().startsWith("log_")
          && Files.readString(file, ISO_8859_1).contains(encoded)) {
        found.add(file);
      }
    }
    return found;
  }
}

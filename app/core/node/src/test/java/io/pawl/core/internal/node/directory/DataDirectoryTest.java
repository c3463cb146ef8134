// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterables;
import com.google.common.hash.HashCode;
import com.google.common.net.HostAndPort;
import io.pawl.adapters.ratis.RatisEngine;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.settings.Address;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.registry.NodeName;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Pawl deletes and overwrites only what it created.
final class DataDirectoryTest {
  private static final ClusterId CLUSTER = new ClusterId(1, 2);
  private static final Engine ENGINE = Engines.named("mvstore");
  private static final String CONTENT = "not written by Pawl";

  @TempDir Path data;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pawl-kek",
        "old-backups/monday",
        "n1-deadbeef/log/segment",
        "backup",
        "lock",
        "node",
        "node.new",
        "scratch/0"
      })
  void a_users_file_survives_a_restore(String name) throws IOException {
    Path file = write(data.resolve(name));

    try (DataDirectory directory = open()) {
      Files.writeString(directory.backups().download(), "uploaded");
      replaceMember(directory);
      Files.delete(directory.backups().download());
    }
    open().close();

    assertThat(file).hasContent(CONTENT);
  }

  @Test
  void joining_deletes_the_previous_member_but_not_copies_of_it() throws IOException {
    try (DataDirectory directory = open()) {
      MemberIdentity previous = createMember(directory);
      directory.members().deleteDisposable();
      List<Path> copies =
          List.of(data.resolve("n1-deadbeef"), data.resolve(previous.id() + ".bak"));
      for (Path copy : copies) {
        TestDirectories.copy(directoryOf(previous), copy);
      }

      MemberIdentity current = createMember(directory);
      assertThat(directory.filesOf(previous).log())
          .as("until the cluster accepts its successor")
          .exists();
      directory.members().deleteDisposable();

      assertThat(directoryOf(previous)).doesNotExist();
      assertThat(directory.filesOf(current).log()).isNotEmptyDirectory();
      assertThat(copies).allSatisfy(copy -> assertThat(copy.resolve("log")).isNotEmptyDirectory());
    }
  }

  @Test
  void a_replaced_member_is_not_deleted_once_it_has_been_disowned() throws IOException {
    try (DataDirectory directory = open()) {
      MemberIdentity unread = createMember(directory);
      MemberIdentity recovered = createMember(directory);
      MemberIdentity first = createMember(directory);

      assertThat(directory.members().disownAllExcept(List.of(recovered, first)))
          .containsExactly(directoryOf(unread).toRealPath());
      directory.members().deleteDisposable();

      assertThat(directory.filesOf(unread).log()).isNotEmptyDirectory();
      assertThat(directoryOf(recovered)).doesNotExist();
    }
  }

  @Test
  void a_member_that_was_copied_here_is_never_deleted(@TempDir Path elsewhere) throws IOException {
    MemberIdentity foreign;
    try (DataDirectory directory = open()) {
      foreign = createMember(directory);
      directory.members().deleteDisposable();
    }
    Path home = Files.move(directoryOf(foreign), elsewhere.resolve("member"));
    TestDirectories.delete(data.resolve("pawl.internal"));

    try (DataDirectory directory = open()) {
      replaceMember(directory);
      Files.move(home, directoryOf(foreign));
      Files.createFile(data.resolve("pawl.internal/created").resolve(foreign.id()));
      replaceMember(directory);

      assertThat(directory.filesOf(foreign).log()).isNotEmptyDirectory();
    }
  }

  @Test
  void nothing_is_changed_once_the_path_leads_to_another_directory(@TempDir Path elsewhere)
      throws IOException {
    try (DataDirectory directory = open()) {
      MemberIdentity replaced = createMember(directory);
      MemberIdentity current = createMember(directory);
      MemberFiles files = directory.filesOf(current);
      ClusterVersion next = new ClusterVersion(ClusterVersion.SUPPORTED.value() + 1);
      TestDirectories.copy(Files.move(data, elsewhere.resolve("hidden")), data);
      Map<Path, HashCode> before = TestDirectories.hashes(data);

      assertThat(
              List.<ThrowingCallable>of(
                  directory.members()::deleteDisposable,
                  directory.manifest()::delete,
                  directory.backups()::deleteRecovery,
                  directory.backups()::ledger,
                  () -> directory.members().writeManifest(replaced),
                  () -> directory.members().delete(replaced.id()),
                  () -> directory.members().disown(replaced.id()),
                  () -> directory.members().allocate(CLUSTER, false),
                  () -> directory.version().raiseTo(next),
                  files::quarantineStore,
                  files::deleteQuarantinedStore,
                  files::deleteOtherStores))
          .allSatisfy(
              call -> assertThatThrownBy(call).hasMessageStartingWith("DIRECTORY_REPLACED"));
      assertThat(TestDirectories.hashes(data)).isEqualTo(before);
    }
  }

  @Test
  void a_users_files_inside_a_member_directory_survive() throws IOException {
    try (DataDirectory directory = open()) {
      MemberIdentity previous = createMember(directory);
      Path copy = write(directoryOf(previous).resolve("store-mvstore.bak/rows.mv"));

      new MemberFiles(new Layout(() -> data), previous.id(), Engines.named("rocksdb"))
          .deleteOtherStores();
      assertThat(directoryOf(previous).resolve("store-mvstore")).doesNotExist();
      replaceMember(directory);

      assertThat(directory.filesOf(previous).log()).doesNotExist();
      assertThat(copy).hasContent(CONTENT);
    }
  }

  @Test
  void a_store_is_quarantined_and_deleted_with_its_subdirectories() throws IOException {
    try (DataDirectory directory = open()) {
      MemberIdentity member = createMember(directory);
      Path store = directoryOf(member).resolve("store-mvstore");
      write(store.resolve("level0/corrupt"));
      directory.filesOf(member).quarantineStore();
      write(store.resolve("level0/partly-rebuilt"));
      directory.filesOf(member).quarantineStore();

      assertThat(store).doesNotExist();
      assertThat(directoryOf(member).resolve("corrupt-store/level0/corrupt")).exists();

      directory.filesOf(member).deleteQuarantinedStore();

      assertThat(directory.filesOf(member).hasQuarantinedStore()).isFalse();
    }
  }

  @Test
  void a_link_in_place_of_a_previous_member_is_not_followed() throws IOException {
    Path victim = write(data.resolve("elsewhere/log/syslog"));
    try (DataDirectory directory = open()) {
      Files.createSymbolicLink(
          directoryOf(directory.members().allocate(CLUSTER, false)), data.resolve("elsewhere"));

      replaceMember(directory);
    }

    assertThat(victim).hasContent(CONTENT);
  }

  @Test
  void leftovers_of_failed_joins_and_restores_are_deleted_after_a_restart() throws IOException {
    MemberIdentity failedJoin;
    MemberIdentity failedRestore;
    try (DataDirectory directory = open()) {
      failedJoin = createMember(directory);
      directory.manifest().delete();
      Files.writeString(directory.backups().download(), "uploaded");
      failedRestore = directory.members().allocate(CLUSTER, true);
      ENGINE.open(directory.filesOf(failedRestore).storeDirectory()).close();
      directory.members().allocate(CLUSTER, true); // Fails before it has a directory.
    }

    try (DataDirectory directory = open()) {
      replaceMember(directory);

      assertThat(directoryOf(failedJoin)).doesNotExist();
      assertThat(directoryOf(failedRestore)).doesNotExist();
      assertThat(directory.backups().download()).doesNotExist();
    }
  }

  @Test
  void only_pawls_own_directories_are_made_private_at_startup() throws IOException {
    Path foreign = Files.createDirectory(data.resolve("n1-deadbeef"));
    List<Path> own;
    try (DataDirectory directory = open()) {
      Files.createSymbolicLink(directoryOf(directory.members().allocate(CLUSTER, false)), foreign);
      own =
          List.of(
              data.resolve("pawl.internal"),
              directoryOf(createMember(directory)),
              directoryOf(createMember(directory)));
    }
    for (Path path : Iterables.concat(own, List.of(data, foreign))) {
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    open().close();

    assertThat(own).allSatisfy(path -> assertThat(modeOf(path)).isEqualTo("rwx------"));
    assertThat(modeOf(data)).isEqualTo("rwxr-xr-x");
    assertThat(modeOf(foreign)).isEqualTo("rwxr-xr-x");
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = {"6              \n6\n", "5\n", "6              \n7\n", ""})
  void a_directory_of_pawl_5_is_refused_untouched_even_without_a_valid_version_file(
      @Nullable String versionFile) throws IOException {
    try (DataDirectory directory = open()) {
      createMember(directory);
      Files.writeString(
          directory.backups().download(), "deleted by any startup that gets far enough");
    }
    Layout layout = new Layout(() -> data);
    write(layout.release5Kind().resolve("application"));
    Files.delete(layout.internal().resolve(Layout.LOCK));
    Files.delete(layout.version());
    if (versionFile != null) {
      Files.writeString(layout.version(), versionFile);
    }
    Map<Path, HashCode> before = TestDirectories.hashes(data);

    assertThatThrownBy(this::open).hasMessageStartingWith("CLUSTER_TOO_OLD");

    assertThat(TestDirectories.hashes(data)).isEqualTo(before);
  }

  @Test
  void a_directory_of_this_release_opens_without_its_version_file() throws IOException {
    MemberIdentity member;
    try (DataDirectory directory = open()) {
      member = createMember(directory);
    }
    Files.delete(new Layout(() -> data).version());

    try (DataDirectory directory = open()) {
      assertThat(directory.manifest().member()).contains(member);
    }
  }

  private static String modeOf(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  private DataDirectory open() {
    return open(ENGINE);
  }

  private DataDirectory open(Engine engine) {
    return DataDirectory.open(
        new NodeSettings(
            new NodeName("n1"),
            data,
            /* database= */ Optional.empty(),
            engine,
            Address.of(HostAndPort.fromString("127.0.0.1:7001")),
            Address.of(HostAndPort.fromString("127.0.0.1:8001")),
            List.of(),
            /* tls= */ null,
            NodeSettings.Limits.DEFAULT,
            /* backups= */ null,
            () -> new InMemoryKek(1),
            new RatisEngine(),
            InstantSource.system(),
            "test",
            /* servesOperators= */ false),
        stored -> {});
  }

  /// Creates a member with a store and a log, which the cluster has not accepted yet.
  private static MemberIdentity createMember(DataDirectory directory) throws IOException {
    MemberIdentity member = directory.members().allocate(CLUSTER, false);
    directory.members().writeManifest(member);
    ENGINE.open(directory.filesOf(member).storeDirectory()).close();
    Files.createFile(Files.createDirectory(directory.filesOf(member).log()).resolve("segment"));
    return member;
  }

  private static void replaceMember(DataDirectory directory) throws IOException {
    createMember(directory);
    directory.members().deleteDisposable();
  }

  private Path directoryOf(MemberIdentity member) {
    return data.resolve(member.id());
  }

  private static Path write(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.writeString(file, CONTENT);
  }
}

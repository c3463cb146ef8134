// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.testkit.StoreContract;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

final class RocksEngineTest extends StoreContract {

  @Override
  protected Engine engine() {
    return new RocksEngine();
  }

  /// The distinction matters because a member deletes a store that is reported as corrupted.
  @Test
  void files_from_another_rocksdb_version_are_unsupported_rather_than_corrupted(
      @TempDir Path directory) throws IOException {
    try (WriterRegistryStore store = engine().open(directory)) {
      store.commit(Map.of(Bytes.ofHex("01"), Optional.of(Bytes.ofHex("02"))));
    }
    Files.write(findFile(directory, "*.sst"), new byte[100]);
    Path options = findFile(directory, "OPTIONS-*");
    String original = Files.readString(options);
    Files.writeString(options, original.replaceAll("rocksdb_version=.*", "rocksdb_version=99.0.0"));
    assertOpeningFails(directory, StoreError.STORE_UNSUPPORTED);

    Files.writeString(options, original);
    assertOpeningFails(directory, StoreError.STORE_CORRUPTED);

    Files.write(options, new byte[] {(byte) 0xff});
    assertOpeningFails(directory, StoreError.STORE_CORRUPTED);
  }

  /// A link to itself cannot be opened even by root, which ignores permissions.
  @ParameterizedTest
  @ValueSource(strings = {"CURRENT", "MANIFEST-*", "*.sst"})
  void a_file_that_cannot_be_opened_is_unavailable_rather_than_corrupted(
      String glob, @TempDir Path directory) throws IOException {
    try (WriterRegistryStore store = engine().open(directory)) {
      store.commit(Map.of(Bytes.ofHex("01"), Optional.of(Bytes.ofHex("02"))));
    }
    Files.delete(directory.resolve("pawl.closed"));
    Path file = findFile(directory, glob);
    Files.delete(file);
    Files.createSymbolicLink(file, file);

    assertOpeningFails(directory, StoreError.STORE_UNAVAILABLE);
  }

  private static Path findFile(Path directory, String glob) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
      return files.iterator().next();
    }
  }

  private void assertOpeningFails(Path directory, Sentinel expected) {
    assertThatExceptionOfType(Fault.class)
        .isThrownBy(() -> engine().open(directory))
        .satisfies(fault -> assertThat(fault.sentinel()).isEqualTo(expected));
  }

  @ParameterizedTest
  @EnumSource(names = "Corruption", mode = EnumSource.Mode.EXCLUDE)
  void other_status_codes_are_not_reported_as_corruption(Status.Code code) {
    Status status = new Status(code, Status.SubCode.NoSpace, "full");

    assertThat(RocksFaults.fault("write", new RocksDBException(status)).sentinel())
        .isEqualTo(StoreError.STORE_UNAVAILABLE);
  }
}

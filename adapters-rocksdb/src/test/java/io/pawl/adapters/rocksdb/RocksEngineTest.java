// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.WriterRegistryStore.Engine;
import io.pawl.ports.contract.StoreContract;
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
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

final class RocksEngineTest extends StoreContract {

  @Override
  protected Engine engine() {
    return new RocksEngine();
  }

  /** The distinction matters because a member deletes a store that is reported as corrupted. */
  @Test
  void files_from_another_rocksdb_version_are_unsupported_rather_than_corrupted(@TempDir Path home)
      throws IOException {
    try (WriterRegistryStore store = engine().open(home)) {
      store.commit(Map.of(Bytes.ofHex("01"), Optional.of(Bytes.ofHex("02"))));
    }
    Files.write(one(home, "*.sst"), new byte[100]);
    Path options = one(home, "OPTIONS-*");
    String written = Files.readString(options);
    Files.writeString(options, written.replaceAll("rocksdb_version=.*", "rocksdb_version=99.0.0"));
    assertOpeningFails(home, Sentinel.STORE_UNSUPPORTED);

    Files.writeString(options, written);
    assertOpeningFails(home, Sentinel.STORE_CORRUPTED);
  }

  private static Path one(Path folder, String glob) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, glob)) {
      return files.iterator().next();
    }
  }

  private void assertOpeningFails(Path home, Sentinel expected) {
    assertThatExceptionOfType(Fault.class)
        .isThrownBy(() -> engine().open(home))
        .satisfies(fault -> assertThat(fault.sentinel()).isEqualTo(expected));
  }

  @ParameterizedTest
  @EnumSource(names = "Corruption", mode = EnumSource.Mode.EXCLUDE)
  void other_status_codes_are_not_reported_as_corruption(Status.Code code) {
    Status status = new Status(code, Status.SubCode.NoSpace, "full");

    assertThat(RocksEngine.fault("write", new RocksDBException(status)).sentinel())
        .isEqualTo(Sentinel.STORE_UNAVAILABLE);
  }
}

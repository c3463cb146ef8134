// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.DataDirectories;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The manifest, which identifies the member in a data directory.
///
/// The input is read both as the whole file and as its first line with a valid checksum, which a
/// fuzzer could not guess. Without one, the directory is refused before the line is decoded.
final class IdentityTarget implements FuzzTarget {
  private final Path data;
  private final Path file;
  private final Bytes original;

  IdentityTarget(Path scratch) throws IOException {
    data = scratch;
    file = scratch.resolve("pawl.internal/node");
    try (DataDirectory directory = DataDirectories.open(data)) {
      directory.members().writeManifest(directory.members().allocate(TestStates.CLUSTER, true));
    }
    original = Bytes.wrap(Files.readAllBytes(file));
  }

  @Override
  public List<Bytes> seeds() {
    String json = new String(original.toArray(), UTF_8).lines().findFirst().orElseThrow();
    assertThat(withChecksum(Bytes.utf8(json))).isEqualTo(original);
    return List.of(original, Bytes.utf8(json));
  }

  @Override
  public void test(Bytes input) throws IOException {
    open(input);
    open(withChecksum(input));
  }

  private static Bytes withChecksum(Bytes line) {
    return line.concat(Bytes.utf8("\n%08x\n".formatted(line.crc32c())));
  }

  private void open(Bytes manifest) throws IOException {
    Files.write(file, manifest.toArray());
    Optional<DataDirectory> opened = Errors.unlessRejected(() -> DataDirectories.open(data));
    if (opened.isEmpty()) {
      return;
    }
    try (DataDirectory directory = opened.get()) {
      MemberIdentity member = directory.manifest().member().orElseThrow().original();
      assertThat(member.clusterId()).isNotNull();
      assertThat(directory.filesOf(member).log().normalize()).startsWithRaw(data.toRealPath());
    }
  }
}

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

/** The file that identifies the member in a data directory. */
final class IdentityTarget implements FuzzTarget {
  private final Path data;
  private final Path file;
  private final Bytes original;

  IdentityTarget(Path scratch) throws IOException {
    data = scratch;
    file = scratch.resolve("pawl.internal/node");
    try (DataDirectory directory = DataDirectories.open(data)) {
      directory.adopt(directory.allocateMember(TestStates.CLUSTER, true));
    }
    original = Bytes.wrap(Files.readAllBytes(file));
  }

  /** A file may lack the checksum on its second line, which a fuzzer could not guess. */
  @Override
  public List<Bytes> seeds() {
    String json = new String(original.toArray(), UTF_8).lines().findFirst().orElseThrow();
    return List.of(original, Bytes.utf8(json));
  }

  @Override
  public void test(Bytes input) throws IOException {
    Files.write(file, input.toArray());
    Optional<DataDirectory> opened = Errors.unlessRejected(() -> DataDirectories.open(data));
    if (opened.isEmpty()) {
      return;
    }
    try (DataDirectory directory = opened.get()) {
      MemberIdentity member = directory.identity().orElseThrow().original();
      assertThat(member.clusterId()).isNotNull();
      assertThat(directory.filesOf(member).log().normalize()).startsWithRaw(data.toRealPath());
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.DataDirectories;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The file that identifies the member in a data directory. */
public final class IdentityTarget implements FuzzTarget {
  private final Path data;
  private final Path file;
  private final Bytes original;

  public IdentityTarget(Path scratch) throws IOException {
    data = scratch;
    file = scratch.resolve("pawl.internal/node");
    try (DataDirectory directory = DataDirectories.open(data)) {
      directory.adopt(directory.allocateMember(Samples.CLUSTER, true));
    }
    original = Bytes.wrap(Files.readAllBytes(file));
  }

  @Override
  public List<Bytes> seeds() {
    return List.of(original);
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

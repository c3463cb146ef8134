// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.vault;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.fuzz.FuzzTarget;
import io.pawl.app.fuzz.Samples;
import io.pawl.domain.State;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The file in which a client caches wrapped keys. A damaged one must be ignored. The target appends
 * a valid checksum.
 */
public final class KeyCacheTarget implements FuzzTarget {
  private final Path file;

  public KeyCacheTarget(Path scratch) {
    file = scratch.resolve("keys");
  }

  @Override
  public List<Bytes> seeds() throws IOException {
    KeyRing ring = new State(Samples.store()).keys().ring().orElseThrow();
    new WrappedKeys(Samples.CLUSTER, ring).write(file);
    Bytes written = Bytes.wrap(Files.readAllBytes(file));
    return List.of(written.prefix(written.length() - Integer.BYTES));
  }

  @Override
  public void test(Bytes input) throws IOException {
    Files.write(file, new ByteWriter().bytes(input).u32(input.crc32c()).toBytes().toArray());
    WrappedKeys.read(file)
        .ifPresent(
            keys -> assertThat(input.toHex()).endsWith(KeyRingCodec.encode(keys.ring()).toHex()));
  }
}

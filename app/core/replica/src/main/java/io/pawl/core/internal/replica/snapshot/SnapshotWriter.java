// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.snapshot;

import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.OwnerOnly;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Writes a [SnapshotFile], under the active storage key of the state that it holds.
public final class SnapshotWriter {
  private SnapshotWriter() {}

  /// Writes rows to a new file, and syncs it.
  ///
  /// @param rows must not change meanwhile
  /// @param reservedBytes the disk space that must remain free, in bytes
  /// @return the position of the last entry that the snapshot includes
  public static LogPosition write(
      Path file, ClusterId cluster, OrderedBytes rows, KeyUnwrapper keys, long reservedBytes) {
    KeyRing ring = SnapshotFile.requireRing(rows.get(KeyRingCodec.KEY));
    SnapshotHeader header = SnapshotHeader.of(cluster, ring);
    FileCipher cipher = header.cipher(file.toString(), keys);
    try {
      // Opening an existing path would write through a link that was planted there.
      Files.deleteIfExists(file);
      try (OutputStream ciphertext = new IncrementallySyncedStream(file, reservedBytes)) {
        ciphertext.write(header.encode().toArray());
        writeRows(rows, cipher.encrypt(ciphertext));
      }
      DurableFile.sync(file);
    } catch (IOException | UncheckedIOException e) {
      throw StoreError.STORE_UNAVAILABLE.fault(
          e, "%s could not be written: %s", file, e.getMessage());
    }
    return new State(rows).applied();
  }

  private static void writeRows(OrderedBytes rows, OutputStream plaintext) throws IOException {
    // Closing the stream writes the last chunk, which makes the file valid. So it must stay open
    // after a failure, and cannot be a resource of a `try`.
    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(plaintext));
    rows.scan(
        Bytes.EMPTY,
        (key, row) -> {
          RowStream.write(out, key, row);
          return true;
        });
    RowStream.writeEnd(out);
    out.close();
  }

  /// Writes a file without hindering the log, which shares the disk. It fails rather than use up
  /// the reserved space, and it syncs as it goes: if the kernel flushed a whole snapshot at once,
  /// the log's syncs would wait behind it for most of a second.
  private static final class IncrementallySyncedStream extends FilterOutputStream {
    private static final int BYTES_PER_SYNC = 4 << 20;

    private final Path file;
    private final long reservedBytes;
    private long unsyncedBytes;

    IncrementallySyncedStream(Path file, long reservedBytes) throws IOException {
      super(OwnerOnly.newOutputStream(file));
      this.file = file;
      this.reservedBytes = reservedBytes;
    }

    /// Called once per chunk, so checking the free space is cheap.
    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      if (file.toFile().getUsableSpace() < reservedBytes) {
        throw StoreError.DISK_SPACE_LOW.fault(
            "%s does not fit, because %s bytes must stay free.", file, reservedBytes);
      }
      out.write(bytes, from, length);
      unsyncedBytes += length;
      if (unsyncedBytes >= BYTES_PER_SYNC) {
        DurableFile.sync(file);
        unsyncedBytes = 0;
      }
    }
  }
}

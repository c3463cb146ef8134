// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica;

import io.pawl.domain.LogPosition;
import io.pawl.domain.OrderedBytes;
import io.pawl.domain.State;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.File;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * A member's entire state in one file, in a format that is independent of the storage engine.
 *
 * <pre>
 * "PAWLSNP1" | version u8 = 1 | cluster_id 16
 *   | rows in the order of their keys, each: key_len u32 | key | row_len u32 | row
 *   | 0 u32 | crc32c u32 of everything before
 * </pre>
 *
 * Equal states produce identical files.
 */
public final class SnapshotFile {
  /** The magic number at the start of every snapshot. */
  public static final Bytes MAGIC = Bytes.copyOf("PAWLSNP1".getBytes(StandardCharsets.US_ASCII));

  private static final int VERSION = 1;
  private static final int BUFFER_BYTES = 1 << 16;

  /** Larger than any valid row, so that a corrupt length cannot exhaust memory. */
  private static final int MAX_ROW_BYTES = 64 << 20;

  private SnapshotFile() {}

  /** An output stream that fails rather than use up the reserved disk space. */
  private static final class SpaceLimitedStream extends FilterOutputStream {
    private final File file;
    private final long reservedBytes;

    SpaceLimitedStream(File file, long reservedBytes) throws IOException {
      super(new FileOutputStream(file));
      this.file = file;
      this.reservedBytes = reservedBytes;
    }

    /** Called once per buffer, so checking the free space is cheap. */
    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      if (file.getUsableSpace() < reservedBytes) {
        throw new IOException("The disk is nearly full.");
      }
      out.write(bytes, from, length);
    }
  }

  /**
   * Writes a consistent view of the rows to a new file, and syncs it.
   *
   * @param reservedBytes the disk space that must remain free, in bytes
   * @return the position of the last entry that the snapshot includes
   */
  static LogPosition write(Path file, ClusterId cluster, OrderedBytes rows, long reservedBytes) {
    CRC32C crc = new CRC32C();
    AtomicReference<LogPosition> appliedPosition = new AtomicReference<>();
    try (SpaceLimitedStream stream = new SpaceLimitedStream(file.toFile(), reservedBytes);
        DataOutputStream out =
            new DataOutputStream(
                new BufferedOutputStream(new CheckedOutputStream(stream, crc), BUFFER_BYTES))) {
      out.write(MAGIC.toArray());
      out.writeByte(VERSION);
      out.writeLong(cluster.high());
      out.writeLong(cluster.low());
      rows.scan(
          Bytes.EMPTY,
          (key, row) -> {
            if (key.equals(State.APPLIED)) {
              appliedPosition.set(State.readApplied(row));
            }
            write(out, key);
            write(out, row);
            return true;
          });
      out.writeInt(0);
      out.flush();
      out.writeInt((int) crc.getValue());
      out.flush();
      DurableFile.sync(file);
    } catch (IOException | UncheckedIOException e) {
      throw failure(file, "written", e);
    }
    LogPosition position = appliedPosition.get();
    if (position == null) {
      throw new Fault(Sentinel.SNAPSHOT_EMPTY, "The store is empty.");
    }
    return position;
  }

  private static void write(DataOutputStream out, Bytes bytes) {
    try {
      out.writeInt(bytes.length());
      out.write(bytes.toArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Passes every row to the visitor, in order. The checksum is at the end of the file, so a caller
   * that cannot roll back should first read the file once without using the rows.
   *
   * @return the cluster that the snapshot belongs to
   * @throws Fault {@code SNAPSHOT_MALFORMED} or {@code SNAPSHOT_VERSION_UNKNOWN}
   */
  public static ClusterId read(Path file, BiConsumer<Bytes, Bytes> visitor) {
    CRC32C crc = new CRC32C();
    try (DataInputStream in =
        new DataInputStream(
            new CheckedInputStream(
                new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES), crc))) {
      ClusterId cluster = readHeader(file, in);
      Bytes last = Bytes.EMPTY;
      for (Bytes key = read(file, in); !key.isEmpty(); key = read(file, in)) {
        require(last.compareTo(key) < 0, file, "The rows are not sorted.");
        require(last.isEmpty() == key.equals(State.APPLIED), file, "The log position is missing.");
        visitor.accept(key, read(file, in));
        last = key;
      }
      int expected = (int) crc.getValue();
      require(in.readInt() == expected, file, "Checksum mismatch.");
      require(in.read() < 0, file, "Unexpected data after the checksum.");
      return cluster;
    } catch (EOFException e) {
      throw new Fault(Sentinel.SNAPSHOT_MALFORMED, file + " is truncated.", e);
    } catch (IOException e) {
      throw failure(file, "read", e);
    }
  }

  private static ClusterId readHeader(Path file, DataInputStream in) throws IOException {
    Bytes magic = Bytes.wrap(in.readNBytes(MAGIC.length()));
    require(magic.equals(MAGIC), file, "Not a Pawl snapshot (bad magic number).");
    int version = in.readUnsignedByte();
    if (version != VERSION) {
      throw new Fault(
          Sentinel.SNAPSHOT_VERSION_UNKNOWN,
          "%s has unsupported format version %s.".formatted(file, version));
    }
    return new ClusterId(in.readLong(), in.readLong());
  }

  private static Bytes read(Path file, DataInputStream in) throws IOException {
    int length = in.readInt();
    require(length >= 0 && length <= MAX_ROW_BYTES, file, "Invalid row length.");
    byte[] bytes = in.readNBytes(length);
    require(bytes.length == length, file, "The file is truncated.");
    return Bytes.wrap(bytes);
  }

  private static void require(boolean condition, Path file, String problem) {
    if (!condition) {
      throw new Fault(Sentinel.SNAPSHOT_MALFORMED, "%s: %s".formatted(file, problem));
    }
  }

  private static Fault failure(Path file, String action, Exception cause) {
    return new Fault(
        Sentinel.STORE_UNAVAILABLE, "%s could not be %s.".formatted(file, action), cause);
  }
}

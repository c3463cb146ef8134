// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.replica;

import io.pawl.domain.LogPosition;
import io.pawl.domain.OrderedBytes;
import io.pawl.domain.State;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.file.DurableFile;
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
 * The whole state of a member in one file, the same for every storage engine.
 *
 * <pre>
 * "PAWLSNP1" | version u8 = 1 | cluster_id 16
 *   | rows in the order of their keys, each: key_len u32 | key | row_len u32 | row
 *   | 0 u32 | crc32c u32 of everything before
 * </pre>
 *
 * The same state always gives the same bytes.
 */
public final class SnapshotFile {
  /** The first bytes of each snapshot. */
  public static final Bytes MAGIC = Bytes.copyOf("PAWLSNP1".getBytes(StandardCharsets.US_ASCII));

  private static final int VERSION = 1;
  private static final int BUFFER = 1 << 16;

  /** Longer than any row. A longer one is damaged, and would not fit into memory. */
  private static final int ROW_MAX = 64 << 20;

  private SnapshotFile() {}

  /** Fails instead of filling the disk. */
  private static final class WithinSpace extends FilterOutputStream {
    private final File file;
    private final long spared;

    WithinSpace(File file, long spared) throws IOException {
      super(new FileOutputStream(file));
      this.file = file;
      this.spared = spared;
    }

    /** Called for each full buffer. */
    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      if (file.getUsableSpace() < spared) {
        throw new IOException("The disk is nearly full.");
      }
      out.write(bytes, from, length);
    }
  }

  /**
   * Writes the rows of one moment to a new file, and syncs it.
   *
   * @param spared how many bytes of the disk stay free
   * @return the last entry whose changes it contains
   */
  static LogPosition write(Path file, ClusterId cluster, OrderedBytes rows, long spared) {
    CRC32C crc = new CRC32C();
    AtomicReference<LogPosition> at = new AtomicReference<>();
    try (WithinSpace stream = new WithinSpace(file.toFile(), spared);
        DataOutputStream out =
            new DataOutputStream(
                new BufferedOutputStream(new CheckedOutputStream(stream, crc), BUFFER))) {
      out.write(MAGIC.toArray());
      out.writeByte(VERSION);
      out.writeLong(cluster.high());
      out.writeLong(cluster.low());
      rows.scan(
          Bytes.EMPTY,
          (key, row) -> {
            if (key.equals(State.APPLIED)) {
              at.set(State.readApplied(row));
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
    LogPosition position = at.get();
    if (position == null) {
      throw new Fault(Sentinel.SNAPSHOT_EMPTY, "The store has no entry.");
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
   * Passes all rows to the visitor, in order. The checksum is at the end of the file, so a caller
   * that cannot take rows back reads the file once before, and ignores the rows.
   *
   * @return the cluster that the snapshot is of
   * @throws Fault {@code SNAPSHOT_MALFORMED} or {@code SNAPSHOT_VERSION_UNKNOWN}
   */
  public static ClusterId read(Path file, BiConsumer<Bytes, Bytes> visitor) {
    CRC32C crc = new CRC32C();
    try (DataInputStream in =
        new DataInputStream(
            new CheckedInputStream(
                new BufferedInputStream(Files.newInputStream(file), BUFFER), crc))) {
      ClusterId cluster = readHeader(file, in);
      Bytes last = Bytes.EMPTY;
      for (Bytes key = read(file, in); !key.isEmpty(); key = read(file, in)) {
        require(last.compareTo(key) < 0, file, "The rows are not in order.");
        require(last.isEmpty() == key.equals(State.APPLIED), file, "It has no position.");
        visitor.accept(key, read(file, in));
        last = key;
      }
      int expected = (int) crc.getValue();
      require(in.readInt() == expected, file, "Its checksum is another one.");
      require(in.read() < 0, file, "Bytes follow its end.");
      return cluster;
    } catch (EOFException e) {
      throw new Fault(Sentinel.SNAPSHOT_MALFORMED, file + " ends too early.", e);
    } catch (IOException e) {
      throw failure(file, "read", e);
    }
  }

  private static ClusterId readHeader(Path file, DataInputStream in) throws IOException {
    Bytes magic = Bytes.owning(in.readNBytes(MAGIC.length()));
    require(magic.equals(MAGIC), file, "It begins in another way.");
    int version = in.readUnsignedByte();
    if (version != VERSION) {
      throw new Fault(
          Sentinel.SNAPSHOT_VERSION_UNKNOWN, "%s has version %s.".formatted(file, version));
    }
    return new ClusterId(in.readLong(), in.readLong());
  }

  private static Bytes read(Path file, DataInputStream in) throws IOException {
    int length = in.readInt();
    require(length >= 0 && length <= ROW_MAX, file, "A row is too long.");
    byte[] bytes = in.readNBytes(length);
    require(bytes.length == length, file, "It ends too early.");
    return Bytes.owning(bytes);
  }

  private static void require(boolean holds, Path file, String otherwise) {
    if (!holds) {
      throw new Fault(Sentinel.SNAPSHOT_MALFORMED, "%s. %s".formatted(file, otherwise));
    }
  }

  private static Fault failure(Path file, String done, Exception cause) {
    return new Fault(
        Sentinel.STORE_UNAVAILABLE, "%s could not be %s.".formatted(file, done), cause);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.snapshot;

import com.google.common.io.CountingInputStream;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.wire.ByteViews;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.SectorReader;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/// The plaintext of a snapshot or a backup. The static methods write it. An instance reads it from
/// a file, and decrypts it on the way. An empty key ends the rows.
///
/// ```
/// rows, each: key_len u32 | key | row_len u32 | row
///   | 0 u32
/// ```
final class RowStream {
  private final Path file;
  private final int headerLength;
  private final Decryption decryption;

  /// Refers to the rows in an existing file, without opening it yet.
  RowStream(Path file, int headerLength, Decryption decryption) {
    this.file = file;
    this.headerLength = headerLength;
    this.decryption = decryption;
  }

  /// Decrypts the part of a file that follows its header.
  interface Decryption {
    /// The result throws [IOException] if the ciphertext is not authentic.
    InputStream apply(InputStream ciphertext) throws IOException;
  }

  static void write(DataOutputStream out, Bytes key, Bytes row) {
    writeBlob(out, key);
    writeBlob(out, row);
  }

  static void writeEnd(DataOutputStream out) {
    writeBlob(out, Bytes.EMPTY);
  }

  private static void writeBlob(DataOutputStream out, Bytes bytes) {
    try {
      out.writeInt(bytes.length());
      ByteBuffer buffer = ByteViews.bufferOf(bytes);
      out.write(buffer.array(), buffer.arrayOffset() + buffer.position(), buffer.remaining());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Passes every row of the file to the visitor.
  ///
  /// @param progress receives the number of bytes of the file that have been read
  /// @throws Fault `SNAPSHOT_MALFORMED` if the file is not authentic, or `STORE_UNAVAILABLE` if it
  ///   cannot be read
  void read(BiConsumer<Bytes, Bytes> visitor, LongConsumer progress) {
    readUntil(_ -> false, visitor, progress);
  }

  /// Returns the row with a key. The chunks that follow it are neither read nor authenticated.
  Optional<Bytes> find(Bytes key) {
    return readUntil(key::equals, (_, _) -> {}, _ -> {});
  }

  /// Returns the first row whose key is wanted, and passes the rows before it to the visitor.
  private Optional<Bytes> readUntil(
      Predicate<Bytes> isWanted, BiConsumer<Bytes, Bytes> visitor, LongConsumer progress) {
    try (CountingInputStream ciphertext = new CountingInputStream(SectorReader.open(file))) {
      ciphertext.readNBytes(headerLength);
      InputStream plaintext = decryption.apply(new UncheckedSource(ciphertext));
      var reporting = visitor.andThen((_, _) -> progress.accept(ciphertext.getCount()));
      Optional<Bytes> found = readRows(plaintext, isWanted, reporting);
      progress.accept(ciphertext.getCount());
      return found;
    } catch (IOException | UncheckedIOException e) {
      throw StoreError.STORE_UNAVAILABLE.fault(e, "%s could not be read.", file);
    }
  }

  private Optional<Bytes> readRows(
      InputStream plaintext, Predicate<Bytes> isWanted, BiConsumer<Bytes, Bytes> visitor) {
    DataInputStream in = new DataInputStream(new BufferedInputStream(plaintext));
    try {
      for (Bytes key = readBlob(in); !key.isEmpty(); key = readBlob(in)) {
        if (isWanted.test(key)) {
          return Optional.of(readBlob(in));
        }
        visitor.accept(key, readBlob(in));
      }
      if (in.read() >= 0) {
        throw new IOException("Unexpected data after the last row.");
      }
      return Optional.empty();
    } catch (IOException e) {
      throw LogError.SNAPSHOT_MALFORMED.fault(
          e, "%s failed authentication: it was truncated, corrupted or modified.", file);
    }
  }

  private static Bytes readBlob(DataInputStream in) throws IOException {
    int length = in.readInt();
    // Allocates as it reads, so even a wrong length takes no more memory than the file has bytes.
    // A negative length reads nothing, and fails the check below.
    byte[] bytes = in.readNBytes(Math.max(length, 0));
    if (bytes.length != length) {
      throw new EOFException();
    }
    return Bytes.wrap(bytes);
  }

  /// Turns the errors of the disk into unchecked exceptions. An [IOException] from the decrypting
  /// stream above it then means that the file is not authentic.
  private static final class UncheckedSource extends FilterInputStream {
    UncheckedSource(InputStream source) {
      super(source);
    }

    @Override
    public int read(byte[] bytes, int from, int length) {
      try {
        return in.read(bytes, from, length);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.snapshot;

import com.google.common.io.CountingInputStream;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.StoreError;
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
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/// The plaintext of a snapshot or a backup.
///
/// ```
/// rows, each: key_len u32 | key | row_len u32 | row
///   | 0 u32
/// ```
final class RowStream {
  private RowStream() {}

  /// Decrypts the part of a file that follows its header.
  interface Decryption {
    /// The result throws [IOException] if the ciphertext is not authentic.
    InputStream apply(InputStream ciphertext) throws IOException;
  }

  static void write(DataOutputStream out, Bytes key, Bytes row) {
    write(out, key);
    write(out, row);
  }

  static void writeEnd(DataOutputStream out) {
    write(out, Bytes.EMPTY);
  }

  private static void write(DataOutputStream out, Bytes bytes) {
    try {
      out.writeInt(bytes.length());
      out.write(bytes.toArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Passes every row of a file to the visitor.
  ///
  /// @param progress receives the number of bytes of the file that have been read
  /// @throws Fault `SNAPSHOT_MALFORMED` if the file is not authentic, or `STORE_UNAVAILABLE` if it
  ///   cannot be read
  static void read(
      Path file,
      int headerLength,
      Decryption decryption,
      BiConsumer<Bytes, Bytes> visitor,
      LongConsumer progress) {
    readUntil(file, headerLength, decryption, _ -> false, visitor, progress);
  }

  /// Returns the row with a key. The chunks that follow it are neither read nor authenticated.
  static Optional<Bytes> find(Path file, int headerLength, Decryption decryption, Bytes key) {
    return readUntil(file, headerLength, decryption, key::equals, (_, _) -> {}, _ -> {});
  }

  /// Returns the first row whose key is wanted, and passes the rows before it to the visitor.
  private static Optional<Bytes> readUntil(
      Path file,
      int headerLength,
      Decryption decryption,
      Predicate<Bytes> isWanted,
      BiConsumer<Bytes, Bytes> visitor,
      LongConsumer progress) {
    try (CountingInputStream ciphertext = new CountingInputStream(SectorReader.open(file))) {
      ciphertext.readNBytes(headerLength);
      Optional<Bytes> found =
          readRows(
              file,
              decryption.apply(new UncheckedSource(ciphertext)),
              isWanted,
              visitor.andThen((_, _) -> progress.accept(ciphertext.getCount())));
      progress.accept(ciphertext.getCount());
      return found;
    } catch (IOException | UncheckedIOException e) {
      throw StoreError.STORE_UNAVAILABLE.fault(e, "%s could not be read.", file);
    }
  }

  private static Optional<Bytes> readRows(
      Path file,
      InputStream plaintext,
      Predicate<Bytes> isWanted,
      BiConsumer<Bytes, Bytes> visitor) {
    DataInputStream in = new DataInputStream(new BufferedInputStream(plaintext));
    try {
      for (Bytes key = read(in); !key.isEmpty(); key = read(in)) {
        if (isWanted.test(key)) {
          return Optional.of(read(in));
        }
        visitor.accept(key, read(in));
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

  private static Bytes read(DataInputStream in) throws IOException {
    int length = in.readInt();
    // Allocates as it reads, so even a wrong length takes no more memory than the file has bytes.
    byte[] bytes = in.readNBytes(Math.max(length, 0));
    if (bytes.length != length) {
      throw new EOFException();
    }
    return Bytes.wrap(bytes);
  }

  /// Keeps the errors of the disk apart from failures of authentication.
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

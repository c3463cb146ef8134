// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.pawl.ports.support.SectorReader;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/// Reads one segment of a Ratis log, and tells a partially written entry from a damaged one. After
/// damage, it can search the rest of the file for the next intact entry.
///
/// ```
/// segment: "RaftLog1" | entries | zero padding
/// entry:   length varint | LogEntryProto | checksum u32 (CRC-32C of the first two fields)
/// ```
final class SegmentReader implements Closeable {
  static final String HEADER = "RaftLog1";

  private static final int BUFFER_LENGTH = 1 << 16;
  private static final int LAST_BYTE_MASK = 0xff;
  private static final long NO_ENTRY = -1;

  /// Exceeds the size of any segment that Ratis writes.
  private static final int MAX_SEGMENT_BYTES = 16 << 20;

  /// The protobuf tags of an entry's first two fields: the field number, with wire type 0 (varint).
  private static final int TERM_TAG = LogEntryProto.TERM_FIELD_NUMBER << 3;

  private static final int INDEX_TAG = LogEntryProto.INDEX_FIELD_NUMBER << 3;

  private final SectorReader file;
  private final CRC32C checksum = new CRC32C();
  private long offset;
  private long nextIndex;

  SegmentReader(Path file, long firstIndex) throws IOException {
    this.file = SectorReader.open(file);
    this.nextIndex = firstIndex;
  }

  /// What a read has found after the last intact entry.
  enum Finding {
    /// Only zero padding, or the end of the file.
    COMPLETE,
    /// The last entry was only partially written.
    INCOMPLETE,
    /// Bytes that no interrupted write would leave behind.
    DAMAGED,
    /// A bad sector hides the next entry, or whether there is one.
    UNREADABLE_ENTRY,
    /// All entries were read, but a bad sector follows them.
    UNREADABLE_PADDING;

    boolean isUnreadable() {
      return this == UNREADABLE_ENTRY || this == UNREADABLE_PADDING;
    }
  }

  /// Where and why reading stopped.
  ///
  /// @param offset the end of the last complete entry
  record End(Finding finding, long offset, String reason) {}

  /// The index that the next entry must have.
  long nextIndex() {
    return nextIndex;
  }

  /// Where the next entry starts, or 0 before the header has been read.
  long offset() {
    return offset;
  }

  /// Visits the remaining entries. Another call resumes where this one stopped.
  End read(Consumer<LogEntryProto> visitor) throws IOException {
    file.seek(offset);
    DataInputStream in =
        new DataInputStream(
            new CheckedInputStream(new BufferedInputStream(file, BUFFER_LENGTH), checksum));
    Optional<End> end = offset == 0 ? readHeader(in) : Optional.empty();
    while (end.isEmpty()) {
      end = readEntry(in, visitor);
    }
    return file.hasBadSectorSince(offset) ? unreadable() : end.get();
  }

  /// Locates a bad sector. A zero in place of the next entry's length means that the padding has
  /// started, because [SectorReader] never substitutes zeros for a bad sector.
  private End unreadable() throws IOException {
    file.seek(offset);
    return file.read() == 0
        ? new End(Finding.UNREADABLE_PADDING, offset, "The padding has a bad sector.")
        : new End(
            Finding.UNREADABLE_ENTRY, offset, "Entry %s has a bad sector.".formatted(nextIndex));
  }

  /// After damage, moves on to the next entry that is intact. Returns false if there is none.
  boolean skipToIntactEntry() throws IOException {
    file.seek(offset);
    byte[] rest = file.readNBytes(MAX_SEGMENT_BYTES);
    for (int start = 0; start < rest.length; start++) {
      long index = indexOfEntryAt(rest, start);
      // The expected entry counts only at a later offset, or reading would make no progress.
      if (index > nextIndex || (index == nextIndex && start > 0)) {
        offset += start;
        nextIndex = index;
        return true;
      }
    }
    return false;
  }

  private Optional<End> readHeader(InputStream in) throws IOException {
    String header = new String(in.readNBytes(HEADER.length()), US_ASCII);
    if (header.equals(HEADER)) {
      offset = HEADER.length();
      return Optional.empty();
    }
    boolean isPartialWrite = HEADER.startsWith(header.replace("\0", "")) && isAllZeros(in);
    return isPartialWrite ? incomplete() : damaged("Not a Ratis log segment (bad magic number).");
  }

  /// Visits one entry and returns empty, or returns why there is no further entry.
  private Optional<End> readEntry(DataInputStream in, Consumer<LogEntryProto> visitor)
      throws IOException {
    checksum.reset();
    int firstByte = in.read();
    if (firstByte <= 0) { // The padding, or the end of the file.
      return isAllZeros(in)
          ? Optional.of(new End(Finding.COMPLETE, offset, ""))
          : damaged("Unexpected data after the zero padding.");
    }
    byte[] message = {};
    try {
      int length = CodedInputStream.readRawVarint32(firstByte, in);
      message = readMessage(in, length);
      int computed = (int) checksum.getValue();
      int stored = in.readInt();
      if (stored != computed) {
        // Entries are written front to back, over zeros, so a partial write leaves the last byte 0.
        boolean isPartialWrite = (stored & LAST_BYTE_MASK) == 0 && isAllZeros(in);
        return isPartialWrite
            ? incompleteOrCorrupt(message)
            : damaged("Checksum mismatch in entry %s.");
      }
      LogEntryProto entry = parse(message);
      if (entry.getIndex() != nextIndex) {
        return damaged("Entry %s is missing.");
      }
      visitor.accept(entry);
      offset += CodedOutputStream.computeUInt32SizeNoTag(length) + length + Integer.BYTES;
      nextIndex++;
      return Optional.empty();
    } catch (EOFException _) {
      return incompleteOrCorrupt(message);
    } catch (InvalidProtocolBufferException _) {
      return isAllZeros(in) ? incomplete() : damaged("Entry %s is malformed.");
    }
  }

  /// Reads a message into one array, which is shorter than `length` if the file ends first.
  private static byte[] readMessage(InputStream in, int length) throws IOException {
    // The length may be corrupt, and must not exhaust the heap.
    byte[] message = new byte[Math.clamp(length, 0, MAX_SEGMENT_BYTES)];
    int count = in.readNBytes(message, 0, message.length);
    return count == message.length ? message : Arrays.copyOf(message, count);
  }

  /// Parses an entry without copying its data, which stays in the array.
  private static LogEntryProto parse(byte[] message) throws IOException {
    CodedInputStream in = UnsafeByteOperations.unsafeWrap(message).newCodedInput();
    in.enableAliasing(true);
    LogEntryProto entry = LogEntryProto.parseFrom(in);
    in.checkLastTagWas(0); // Otherwise, the parser has stopped before the end.
    return entry;
  }

  /// Distinguishes a partially written entry from one with a corrupt length. The length must be
  /// corrupt if the supposed body contains the next entry, which Ratis writes only after this one.
  private Optional<End> incompleteOrCorrupt(byte[] message) throws IOException {
    for (int start = 0; start < message.length; start++) {
      if (indexOfEntryAt(message, start) == nextIndex + 1) {
        return damaged("Entry %s has a corrupt length.");
      }
    }
    return incomplete();
  }

  /// Returns the index of the intact entry that starts at an offset, or [#NO_ENTRY].
  private static long indexOfEntryAt(byte[] bytes, int start) throws IOException {
    if (bytes[start] == 0) {
      return NO_ENTRY;
    }
    CodedInputStream in = CodedInputStream.newInstance(bytes, start, bytes.length - start);
    try {
      int length = in.readRawVarint32();
      int maxLength = bytes.length - start - in.getTotalBytesRead() - Integer.BYTES;
      int checksummedLength = in.getTotalBytesRead() + length;
      // Rule out most offsets cheaply: an entry starts with its term, followed by its index.
      boolean isPlausible =
          length > 0
              && length <= maxLength
              && in.readRawByte() == TERM_TAG
              && in.readUInt64() > 0
              && in.readRawByte() == INDEX_TAG;
      if (!isPlausible) {
        return NO_ENTRY;
      }
      CRC32C expected = new CRC32C();
      expected.update(bytes, start, checksummedLength);
      return ByteBuffer.wrap(bytes).getInt(start + checksummedLength) == (int) expected.getValue()
          ? in.readUInt64()
          : NO_ENTRY;
    } catch (InvalidProtocolBufferException _) {
      return NO_ENTRY;
    }
  }

  private Optional<End> incomplete() {
    return Optional.of(new End(Finding.INCOMPLETE, offset, ""));
  }

  /// @param template the reason, in which `%s` stands for the index of the next entry
  private Optional<End> damaged(String template) {
    return Optional.of(new End(Finding.DAMAGED, offset, template.formatted(nextIndex)));
  }

  private static boolean isAllZeros(InputStream rest) throws IOException {
    byte[] bytes = rest.readNBytes(BUFFER_LENGTH);
    while (bytes.length > 0) {
      if (!Arrays.equals(bytes, new byte[bytes.length])) {
        return false;
      }
      bytes = rest.readNBytes(BUFFER_LENGTH);
    }
    return true;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}

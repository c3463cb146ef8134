// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import com.google.common.primitives.Bytes;
import io.pawl.adapters.ratis.disk.StoredLog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32C;

/// Edits the bytes of a log segment as an attacker would, who can repair checksums.
final class Segments {
  private Segments() {}

  /// The offsets of an entry's length, its message and its checksum.
  record Entry(int start, int message, int checksum) {
    int end() {
      return checksum + Integer.BYTES;
    }
  }

  /// Returns the entries up to the first one that does not fit.
  static List<Entry> entriesOf(byte[] segment) {
    List<Entry> entries = new ArrayList<>();
    int start = StoredLog.SEGMENT_HEADER.length();
    // The entries of these tests are shorter than 16 KiB, so their length has at most two bytes.
    while (start + 1 < segment.length && segment[start] != 0) {
      boolean isLong = segment[start] < 0;
      int length = (segment[start] & 0x7f) | (isLong ? (segment[start + 1] & 0x7f) << 7 : 0);
      int message = start + (isLong ? 2 : 1);
      if (length == 0 || message + length + Integer.BYTES > segment.length) {
        break;
      }
      entries.add(new Entry(start, message, message + length));
      start = message + length + Integer.BYTES;
    }
    return entries;
  }

  /// Changes a byte of a random entry, if there is one. It prefers the entry's first bytes, which
  /// have more structure than a ciphertext.
  static void forge(byte[] segment, Random random) {
    List<Entry> entries = entriesOf(segment);
    if (!entries.isEmpty()) {
      Entry entry = entries.get(random.nextInt(entries.size()));
      int offset = random.nextInt(Math.min(300, entry.checksum() - entry.message()));
      segment[entry.message() + offset] ^= (byte) random.nextInt(1, 256);
      repairChecksum(segment, entry);
    }
  }

  /// Returns a segment in which one entry is replaced by its counterpart in another segment.
  static byte[] splice(byte[] segment, byte[] other, int position) {
    Entry removed = entriesOf(segment).get(position);
    Entry inserted = entriesOf(other).get(position);
    return Bytes.concat(
        Arrays.copyOf(segment, removed.start()),
        Arrays.copyOfRange(other, inserted.start(), inserted.end()),
        Arrays.copyOfRange(segment, removed.end(), segment.length));
  }

  static void repairChecksum(byte[] segment, Entry entry) {
    CRC32C checksum = new CRC32C();
    checksum.update(segment, entry.start(), entry.checksum() - entry.start());
    ByteBuffer.wrap(segment).putInt(entry.checksum(), (int) checksum.getValue());
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;

/// What a faulty disk does to a file.
public enum FileDamage {
  FLIPPED_BIT,
  ZEROED_BLOCK,
  TRUNCATION,
  DELETION;

  private static final int BLOCK = 4096;

  /// The headers of a file are few of its bytes, and deserve more than their share.
  private static final int HEADER = 128;

  /// Damages a file in place, somewhere before its padding, and describes the result.
  public String inflict(Path file, Random random) throws IOException {
    int used = usedLength(file);
    int offset = chooseOffset(used, random);
    if (this == DELETION) {
      Files.delete(file);
    } else if (used > 0) {
      try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
        change(bytes, offset, random);
      }
    }
    return "%s of %s at offset %s of %s".formatted(this, file, offset, used);
  }

  /// Chooses where to damage a file of this length.
  public static int chooseOffset(int length, Random random) {
    return random.nextInt(Math.max(1, random.nextInt(4) == 0 ? Math.min(length, HEADER) : length));
  }

  private void change(RandomAccessFile bytes, int offset, Random random) throws IOException {
    if (this == TRUNCATION) {
      bytes.setLength(offset);
    } else if (this == ZEROED_BLOCK) {
      int start = offset - offset % BLOCK;
      bytes.seek(start);
      bytes.write(new byte[(int) Math.min(BLOCK, bytes.length() - start)]);
    } else {
      bytes.seek(offset);
      int flipped = bytes.read() ^ 1 << random.nextInt(Byte.SIZE);
      bytes.seek(offset);
      bytes.write(flipped);
    }
  }

  /// Returns the length of a file without the zeros at its end.
  public static int usedLength(Path file) throws IOException {
    byte[] content = Files.readAllBytes(file);
    int length = content.length;
    while (length > 0 && content[length - 1] == 0) {
      length--;
    }
    return length;
  }
}

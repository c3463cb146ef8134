// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.mvstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

final class ChecksummedFileProperties {
  @Property
  void it_reads_what_was_written_until_any_bit_flips(@ForAll Random random) throws IOException {
    byte[] expected = randomBytes(random);
    Path path = Files.write(Files.createTempFile("pawl-", ".mv"), expected);
    try (RandomAccessFile raw = new RandomAccessFile(path.toFile(), "rw")) {
      ChecksummedFile file = new ChecksummedFile(raw);
      for (int step = 0; step < 10; step++) {
        int position = randomSize(random);
        if (random.nextInt(3) == 0) {
          file.truncate(position);
          expected = Arrays.copyOf(expected, Math.min(expected.length, position));
        } else {
          byte[] data = randomBytes(random);
          file.write(ByteBuffer.wrap(data), position);
          expected = Arrays.copyOf(expected, Math.max(expected.length, position + data.length));
          System.arraycopy(data, 0, expected, position, data.length);
        }
        assertThat(contentOf(file)).isEqualTo(expected).isEqualTo(Files.readAllBytes(path));
      }

      expected[random.nextInt(expected.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
      Files.write(path, expected);

      assertThatThrownBy(() -> contentOf(file))
          .isInstanceOf(ChecksummedFile.MismatchException.class);
    } finally {
      Files.delete(path);
    }
  }

  private static byte[] contentOf(ChecksummedFile file) throws IOException {
    ByteBuffer content = ByteBuffer.allocate((int) file.length());
    while (content.hasRemaining()) {
      assertThat(file.read(content, content.position())).isPositive();
    }
    return content.array();
  }

  private static byte[] randomBytes(Random random) {
    byte[] bytes = new byte[randomSize(random)];
    random.nextBytes(bytes);
    return bytes;
  }

  /// Every other size is a whole number of blocks.
  private static int randomSize(Random random) {
    return 4096 * random.nextInt(1, 5) - (random.nextBoolean() ? 0 : random.nextInt(4096));
  }
}

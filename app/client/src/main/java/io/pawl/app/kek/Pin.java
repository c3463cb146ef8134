// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.kek;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;

/** The PIN of a PKCS#11 token. It is read on demand and never printed. */
@FunctionalInterface
public interface Pin {
  int LENGTH_MAX = 256;

  /** Returns a copy of the PIN, which the caller must zero. */
  char[] read();

  /** Returns a PIN with a fixed value. */
  static Pin of(String text) {
    return text::toCharArray;
  }

  /** Returns a PIN that is read from a one-line file, which only its owner may access. */
  static Pin inFile(Path file) {
    return () -> new PrivateFile(file).read(LENGTH_MAX + 1, bytes -> line(file, bytes));
  }

  private static char[] line(Path file, byte[] bytes) {
    CharBuffer text = StandardCharsets.UTF_8.decode(ByteBuffer.wrap(bytes));
    int length = text.remaining();
    if (length > 0 && text.get(length - 1) == '\n') {
      length--;
    }
    char[] pin = Arrays.copyOf(text.array(), length);
    Arrays.fill(text.array(), '\0');
    if (length == 0 || bytes.length > LENGTH_MAX) {
      throw new Fault(
          Sentinel.KEK_UNAVAILABLE,
          "%s must contain a PIN of 1 to %s bytes on a single line.".formatted(file, LENGTH_MAX));
    }
    return pin;
  }
}

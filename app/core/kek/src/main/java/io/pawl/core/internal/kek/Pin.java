// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import io.pawl.domain.fault.KekError;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;

/// The PIN of a PKCS#11 token. It is read on demand and never printed.
@FunctionalInterface
interface Pin {
  /// In bytes. A longer file is unlikely to be the one with the PIN.
  int MAX_LENGTH = 256;

  /// Returns a copy of the PIN, which the caller must zero.
  char[] read();

  /// Returns a PIN with a fixed value.
  static Pin of(String pin) {
    return pin::toCharArray;
  }

  /// Returns a PIN that is read from a one-line file, which only its owner may access.
  static Pin inFile(Path file) {
    return () -> new PrivateFile(file).read(MAX_LENGTH + 1, bytes -> parse(file, bytes));
  }

  /// Drops a final newline, and avoids a `String`, which could not be zeroed.
  private static char[] parse(Path file, byte[] bytes) {
    CharBuffer chars = StandardCharsets.UTF_8.decode(ByteBuffer.wrap(bytes));
    int length = chars.remaining();
    if (length > 0 && chars.get(length - 1) == '\n') {
      length--;
    }
    char[] pin = Arrays.copyOf(chars.array(), length);
    Arrays.fill(chars.array(), '\0');
    if (length == 0 || bytes.length > MAX_LENGTH) {
      throw KekError.KEK_UNAVAILABLE.fault(
          "%s must contain a PIN of 1 to %s bytes on a single line.", file, MAX_LENGTH);
    }
    return pin;
  }
}

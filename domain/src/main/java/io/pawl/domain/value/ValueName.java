// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.value;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.CharMatcher;
import io.pawl.domain.wire.Bytes;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The name of a value, such as {@code app/db/password}. Names are stored unencrypted. */
public record ValueName(String text) {
  /** The maximum length, in UTF-8 bytes. */
  public static final int LENGTH_MAX = 512;

  private static final CharMatcher PRINTABLE = CharMatcher.inRange(' ', '~');

  public ValueName {
    Optional<String> flaw = flawOf(text);
    checkArgument(flaw.isEmpty(), "%s", flaw.orElse(""));
  }

  /**
   * Explains why a string is not a valid name, or returns empty if it is valid. Control characters
   * are excluded because the CLI prints one name per line.
   */
  public static Optional<String> flawOf(String text) {
    if (isPlain(text)) {
      return Optional.empty();
    }
    if (text.isEmpty()) {
      return Optional.of("The name is empty.");
    }
    if (!StandardCharsets.UTF_8.newEncoder().canEncode(CharBuffer.wrap(text))) {
      return Optional.of("The name is not well-formed Unicode.");
    }
    if (CharMatcher.javaIsoControl().matchesAnyOf(text)) {
      return Optional.of("The name contains a line break or another control character.");
    }
    int length = text.getBytes(StandardCharsets.UTF_8).length;
    return length > LENGTH_MAX
        ? Optional.of("The name is %s bytes long. The limit is %s.".formatted(length, LENGTH_MAX))
        : Optional.empty();
  }

  /** A fast path for ASCII names, because full validation costs more than reading a value. */
  private static boolean isPlain(String text) {
    return !text.isEmpty() && text.length() <= LENGTH_MAX && PRINTABLE.matchesAllOf(text);
  }

  public Bytes utf8() {
    return Bytes.utf8(text);
  }

  @Override
  public String toString() {
    return text;
  }
}

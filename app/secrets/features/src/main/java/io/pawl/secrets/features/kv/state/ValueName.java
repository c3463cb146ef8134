// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.CharMatcher;
import com.google.common.primitives.Longs;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.wire.Bytes;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The name of a value, such as {@code app/db/password}. Names are stored unencrypted.
 *
 * @param mount the id of the mount that the value belongs to. A login method keeps its secrets as
 *     values too, which no API for values can address
 */
public record ValueName(long mount, String value) {
  /** The maximum length, in UTF-8 bytes. */
  public static final int MAX_LENGTH = 512;

  private static final CharMatcher PRINTABLE = CharMatcher.inRange(' ', '~');

  public ValueName {
    Optional<String> error = validate(value);
    checkArgument(error.isEmpty(), "%s", error.orElse(""));
  }

  /** A name in the mount that every cluster starts with. */
  public ValueName(String value) {
    this(0, value);
  }

  /**
   * Explains why a string is not a valid name, or returns empty if it is valid. Control characters
   * are excluded because the CLI prints one name per line.
   */
  public static Optional<String> validate(String value) {
    if (value.startsWith("/") || value.endsWith("/") || value.contains("//")) {
      return Optional.of("The name starts or ends with a slash, or contains two in a row.");
    }
    if (isShortAscii(value)) {
      return Optional.empty();
    }
    if (value.isEmpty()) {
      return Optional.of("The name is empty.");
    }
    if (!StandardCharsets.UTF_8.newEncoder().canEncode(CharBuffer.wrap(value))) {
      return Optional.of("The name is not well-formed Unicode.");
    }
    if (CharMatcher.javaIsoControl().matchesAnyOf(value)) {
      return Optional.of("The name contains a line break or another control character.");
    }
    int length = value.getBytes(StandardCharsets.UTF_8).length;
    return length > MAX_LENGTH
        ? Optional.of("The name is %s bytes long. The limit is %s.".formatted(length, MAX_LENGTH))
        : Optional.empty();
  }

  /** A fast path for ASCII names, because full validation costs more than reading a value. */
  private static boolean isShortAscii(String value) {
    return !value.isEmpty() && value.length() <= MAX_LENGTH && PRINTABLE.matchesAllOf(value);
  }

  /** The mount's id and the name. Rows are keyed by this, and envelopes are bound to it. */
  public Bytes toBytes() {
    return Bytes.wrap(Longs.toByteArray(mount)).concat(Bytes.utf8(value));
  }

  /** Pairs an envelope of this value with its context. */
  public BoundEnvelope bind(Bytes envelope) {
    return new BoundEnvelope("value " + this, envelope, toBytes());
  }

  /** For operators, who see the values of all mounts. A mount's accessor ends with its id. */
  @Override
  public String toString() {
    return mount == 0 ? value : "%s (mount %08x)".formatted(value, mount);
  }
}

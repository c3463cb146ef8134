// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.wire;

import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Reads unsigned big-endian integers and byte sequences. Reading past the end or a failed {@link
 * #require} aborts the parse with a sentinel. Lengths are checked before memory is allocated.
 */
public final class ByteCursor {
  private final Bytes bytes;
  private final Sentinel malformed;
  private int offset;

  ByteCursor(Bytes bytes, Sentinel malformed) {
    this.bytes = bytes;
    this.malformed = malformed;
  }

  public int remaining() {
    return bytes.length() - offset;
  }

  public int u8(String field) {
    int at = advance(1, field);
    return Byte.toUnsignedInt(bytes.at(at));
  }

  public int u16(String field) {
    int at = advance(2, field);
    return Byte.toUnsignedInt(bytes.at(at)) << 8 | Byte.toUnsignedInt(bytes.at(at + 1));
  }

  public long u32(String field) {
    int at = advance(4, field);
    return Integer.toUnsignedLong(
        Ints.fromBytes(bytes.at(at), bytes.at(at + 1), bytes.at(at + 2), bytes.at(at + 3)));
  }

  /** Returns 64 bits. The caller decides whether they are signed. */
  public long u64(String field) {
    int at = advance(8, field);
    return Longs.fromBytes(
        bytes.at(at),
        bytes.at(at + 1),
        bytes.at(at + 2),
        bytes.at(at + 3),
        bytes.at(at + 4),
        bytes.at(at + 5),
        bytes.at(at + 6),
        bytes.at(at + 7));
  }

  /** Reads a byte that is 0 or 1. */
  public boolean flag(String field) {
    int value = u8(field);
    require(value <= 1, "Field %s must be 0 or 1, not %02x.", field, value);
    return value == 1;
  }

  /** Reads a byte sequence. The length is validated first, so it may come from untrusted input. */
  public Bytes take(long length, String field) {
    int at = advance(length, field);
    return bytes.slice(at, offset);
  }

  /** Reads a string, and rejects bytes that are malformed in the charset. */
  public String text(int length, Charset charset, String field) {
    Bytes bytes = take(length, field);
    String text = bytes.decode(charset);
    // Malformed bytes decode to U+FFFD, so only a string that contains it needs the round trip.
    if (text.indexOf('\uFFFD') >= 0) {
      require(
          Bytes.owning(text.getBytes(charset)).equals(bytes),
          "Field %s is not valid %s.",
          field,
          charset);
    }
    return text;
  }

  /** Reads a UTF-8 string with a u16 length prefix. */
  public String text(String field) {
    return text(u16(field), StandardCharsets.UTF_8, field);
  }

  /** Reads all remaining bytes as a UTF-8 string. */
  public String lastText(String field) {
    return text(remaining(), StandardCharsets.UTF_8, field);
  }

  /** Reads {@code count} elements. Nothing is preallocated, so the count may be untrusted. */
  public <T> List<T> list(long count, Function<ByteCursor, T> element) {
    List<T> found = new ArrayList<>();
    for (long i = 0; i < count; i++) {
      found.add(element.apply(this));
    }
    return found;
  }

  /** Reads elements until the input ends. */
  public <T> List<T> all(Function<ByteCursor, T> element) {
    List<T> found = new ArrayList<>();
    while (remaining() > 0) {
      found.add(element.apply(this));
    }
    return found;
  }

  /** Returns an exception that aborts the parse with this sentinel. */
  @FormatMethod
  public Fault malformed(Sentinel sentinel, @FormatString String template, Object... values) {
    return new Fault(sentinel, String.format(template, values));
  }

  /** Aborts the parse as malformed unless the condition holds. */
  @FormatMethod
  public void require(boolean holds, @FormatString String template, Object... values) {
    require(holds, malformed, template, values);
  }

  /** Aborts the parse with this sentinel unless the condition holds. */
  @FormatMethod
  public void require(
      boolean holds, Sentinel sentinel, @FormatString String template, Object... values) {
    if (!holds) {
      throw malformed(sentinel, template, values);
    }
  }

  void expectEnd() {
    require(remaining() == 0, "%s unexpected bytes follow the last field.", remaining());
  }

  private int advance(long length, String field) {
    if (length < 0 || length > remaining()) {
      require(false, "Field %s needs %s bytes, but only %s remain.", field, length, remaining());
    }
    int at = offset;
    offset += (int) length;
    return at;
  }
}

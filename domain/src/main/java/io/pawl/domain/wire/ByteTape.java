// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.wire;

import static com.google.common.base.Preconditions.checkArgument;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** The counterpart of {@link ByteCursor}. Rejects numbers that overflow their fields. */
public final class ByteTape {
  private ByteBuffer buffer;

  public ByteTape() {
    this(64);
  }

  /** Starts with room for this many bytes, and grows as needed. */
  public ByteTape(int capacity) {
    buffer = ByteBuffer.allocate(capacity);
  }

  public ByteTape u8(int value) {
    room(1).put((byte) fitting(value, 0xFF));
    return this;
  }

  public ByteTape u16(int value) {
    room(2).putShort((short) fitting(value, 0xFFFF));
    return this;
  }

  public ByteTape u32(long value) {
    room(4).putInt((int) fitting(value, 0xFFFF_FFFFL));
    return this;
  }

  public ByteTape u64(long value) {
    room(8).putLong(value);
    return this;
  }

  public ByteTape flag(boolean value) {
    return u8(value ? 1 : 0);
  }

  public ByteTape run(Bytes bytes) {
    bytes.writeTo(room(bytes.length()));
    return this;
  }

  /** Writes a UTF-8 string with a u16 length prefix. */
  public ByteTape text(String text) {
    Bytes utf8 = Bytes.utf8(text);
    return u16(utf8.length()).run(utf8);
  }

  public Bytes bytes() {
    // A full buffer is replaced before the next write, so its array can be shared.
    return Bytes.owning(
        buffer.hasRemaining() ? Arrays.copyOf(buffer.array(), buffer.position()) : buffer.array());
  }

  /** Grows the buffer if needed. A large final field fills it exactly, which saves a copy. */
  private ByteBuffer room(int length) {
    if (buffer.remaining() < length) {
      int longer = Math.max(2 * buffer.capacity(), buffer.position() + length);
      buffer = ByteBuffer.allocate(longer).put(buffer.flip());
    }
    return buffer;
  }

  private static long fitting(long value, long max) {
    checkArgument(
        value >= 0 && value <= max, "The field must be between 0 and %s, not %s.", max, value);
    return value;
  }
}

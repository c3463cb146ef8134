// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNull;

import com.google.common.primitives.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// Encodes pairs so that they sort by their first part, and then by their second. The first part
/// ends with a terminator that sorts before any content.
///
/// ```
/// pair          first, with each 00 replaced by 00 ff | 00 00 | second
/// ```
final class PairCodec<A, B> extends Codec<Pair<A, B>> {
  private static final byte ESCAPED_ZERO = (byte) 0xff;
  private static final byte[] TERMINATOR = {0, 0};

  final Codec<A> first;
  final Codec<B> second;

  PairCodec(Codec<A> first, Codec<B> second) {
    super(
        pair -> Bytes.concat(terminate(first.toBytes(pair.first())), second.toBytes(pair.second())),
        bytes -> split(bytes, first, second),
        first.suitsKeys() && second.suitsKeys());
    this.first = requireNonNull(first);
    this.second = requireNonNull(second);
  }

  /// Returns the prefix that identifies the pairs with this first part.
  byte[] prefixOf(A part) throws Exception {
    return terminate(first.toBytes(part));
  }

  /// Escapes a part and appends the terminator, so that another part can follow it.
  static byte[] terminate(byte[] first) {
    return Bytes.concat(escape(first), TERMINATOR);
  }

  /// Replaces each `00` with `00 ff`. This keeps the order, so it also converts the bound of a
  /// range: a pair sorts at or after the result exactly if its first part sorts at or after the
  /// argument.
  static byte[] escape(byte[] first) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (byte next : first) {
      out.write(next);
      if (next == 0) {
        out.write(ESCAPED_ZERO);
      }
    }
    return out.toByteArray();
  }

  private static <A, B> Pair<A, B> split(byte[] bytes, Codec<A> first, Codec<B> second)
      throws Exception {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    A firstPart = first.fromBytes(readTerminated(in));
    return Pair.of(
        firstPart, second.fromBytes(Arrays.copyOfRange(bytes, in.position(), bytes.length)));
  }

  /// Reverses [#terminate], and leaves the buffer at the next part.
  static byte[] readTerminated(ByteBuffer in) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    while (true) {
      byte next = in.get();
      if (next == 0) {
        byte marker = in.get();
        if (marker == 0) {
          return out.toByteArray();
        }
        checkArgument(marker == ESCAPED_ZERO, "Not a pair.");
      }
      out.write(next);
    }
  }
}

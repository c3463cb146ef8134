// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.wire;

import io.pawl.domain.visibility.Internal;
import java.nio.ByteBuffer;

/// Passes [Bytes] to and from code that works on arrays, such as a cipher, without copying them.
///
/// The compiler cannot check that such an array stays unchanged, so these methods are not part of
/// the API. Use them only on the hot paths. Never give their results to an application or an
/// engine, and never use them on an array that will be zeroed.
@Internal
public final class ByteViews {
  private ByteViews() {}

  /// Returns a part of an array that never changes. The result keeps the whole array alive.
  public static Bytes of(byte[] array, int from, int to) {
    return new Bytes(array, from, to);
  }

  /// Returns a buffer over the array of these bytes, which the caller must only read. They begin at
  /// its position, which need not be 0.
  public static ByteBuffer bufferOf(Bytes bytes) {
    return bytes.asBuffer();
  }

  /// Returns an array of these bytes, which the caller must only read. It is a copy only if they
  /// are a part of a longer array.
  public static byte[] arrayOf(Bytes bytes) {
    return bytes.asArray();
  }
}

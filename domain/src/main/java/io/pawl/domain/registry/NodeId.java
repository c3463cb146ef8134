// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import static com.google.common.base.Preconditions.checkArgument;

import java.nio.ByteBuffer;

/// A nonzero 64-bit hash of a node's name. Its low 16 bits are the node's slot. If two names share
/// a slot, the registry refuses the second. In the library, its writer then falls back to [another
/// name][NodeName#afterCollisions].
public record NodeId(long bits) {
  private static final long FNV_OFFSET_BASIS = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  public NodeId {
    checkArgument(bits != 0, "Node id 0 is reserved.");
  }

  public static NodeId of(NodeName name) {
    return ofUtf8(name.utf8());
  }

  /// FNV-1a. A hash of 0 becomes 1.
  static NodeId ofUtf8(ByteBuffer utf8) {
    long hash = FNV_OFFSET_BASIS;
    while (utf8.hasRemaining()) {
      hash ^= Byte.toUnsignedLong(utf8.get());
      hash *= FNV_PRIME;
    }
    return new NodeId(hash == 0 ? 1 : hash);
  }

  public NodeSlot slot() {
    return new NodeSlot((int) (bits & NodeSlot.MAX));
  }

  @Override
  public String toString() {
    return "%016x".formatted(bits);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

/// An amount of stack that a thread must have left before it enters code that other threads share.
///
/// An application may call Pawl from deep within a recursion. A stack overflow in shared code can
/// leave a lock held in spite of `finally`, and so block the applier for good. [#require] makes the
/// overflow happen earlier, where it is harmless. Java cannot ask how much stack is left, so it
/// probes the stack with a recursion of its own. A probe costs in proportion to its depth.
public enum StackReserve {
  /// Enough for data structures in memory, and for a cipher.
  SMALL(8 << 10),

  /// Enough for a storage engine, or for the network.
  LARGE(32 << 10);

  /// The smallest frame of [#descend]. Even once compiled, it holds six longs and a return address.
  private static final int MIN_FRAME_BYTES = 56;

  private final int frames;

  StackReserve(int bytes) {
    this.frames = bytes / MIN_FRAME_BYTES;
  }

  /// Throws [StackOverflowError] unless this thread has this much stack left.
  public void require() {
    descend(frames, new long[6]);
  }

  /// Recurses to use up stack. The deepest call changes the array, so the compiler cannot postpone
  /// the reads. The operators alternate, so it cannot combine the values either, and must keep all
  /// six in each frame.
  private static long descend(int frames, long[] ballast) {
    if (frames == 0) {
      return ++ballast[0];
    }
    long a = ballast[0];
    long b = ballast[1];
    long c = ballast[2];
    long d = ballast[3];
    long e = ballast[4];
    long f = ballast[5];
    return (((((descend(frames - 1, ballast) ^ a) + b) ^ c) + d) ^ e) + f;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

/**
 * Makes a function that recurses too deeply overflow its stack before it enters the store. An
 * overflow inside the store can leave a lock held in spite of {@code finally}, and so block the
 * applier for good. Java cannot ask how much stack is left, so this class probes the stack with a
 * recursion of its own.
 */
public final class StackReserve {
  /** At least 32 KiB, because even a compiled frame holds six longs and a return address. */
  private static final int FRAMES = 600;

  private StackReserve() {}

  /** Throws {@link StackOverflowError} unless this thread has enough stack left for a read. */
  public static void require() {
    var unused = descend(FRAMES, new long[6]);
  }

  /**
   * Recurses to use up stack. The deepest call changes the array, so the compiler cannot postpone
   * the reads, and must keep all six values in each frame.
   */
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
    return ((descend(frames - 1, ballast) * a + b) * c + d) * e + f;
  }
}

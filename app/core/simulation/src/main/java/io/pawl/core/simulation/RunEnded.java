// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.simulation;

/**
 * Unwinds the stack of a thread whose run has ended. It is an error, so that an application does
 * not retry after it.
 */
final class RunEnded extends Error {
  private static final long serialVersionUID = 1L;

  RunEnded() {
    super("The simulated run has ended.");
  }
}

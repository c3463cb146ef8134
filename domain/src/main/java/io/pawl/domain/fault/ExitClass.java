// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

/**
 * The exit code of a command that fails with a {@link Sentinel}, so that scripts need not parse the
 * output.
 */
public enum ExitClass {
  OK(0),
  USAGE(2),
  NO_QUORUM(10),
  REFUSED(11),
  KEK(12),
  REGISTRATION_REFUSED(13),
  INTEGRITY(14),
  UNKNOWN_OUTCOME(15),
  HALTED(16),

  /** An I/O error, such as a full disk. Unlike after a halt, a later start may succeed. */
  DISK(17),

  BUG(70),

  /** The code that a shell reports for a process killed by SIGPIPE: 128 plus the signal number. */
  CLOSED_PIPE(141);

  private final int code;

  ExitClass(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }
}

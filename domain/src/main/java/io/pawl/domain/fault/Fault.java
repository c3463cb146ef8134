// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

import java.util.Optional;

/**
 * An exception with a {@link Sentinel}, for failures outside the caller's control, such as a full
 * disk or damaged data. A refused registration is a result, not an exception.
 */
public final class Fault extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Sentinel sentinel;
  private final String detail;

  public Fault(Sentinel sentinel, String detail) {
    super(message(sentinel, detail));
    this.sentinel = sentinel;
    this.detail = detail;
  }

  public Fault(Sentinel sentinel, String detail, Throwable cause) {
    super(message(sentinel, detail), cause);
    this.sentinel = sentinel;
    this.detail = detail;
  }

  public static void throwIfPresent(Optional<Fault> fault) {
    if (fault.isPresent()) {
      throw fault.get();
    }
  }

  public Sentinel sentinel() {
    return sentinel;
  }

  /**
   * What failed, in complete sentences, or empty if there is nothing more specific to say than the
   * sentinel's {@linkplain Sentinel#description meaning}. The message consists of the sentinel's
   * name, this detail and the remedy.
   */
  public String detail() {
    return detail;
  }

  private static String message(Sentinel sentinel, String detail) {
    return sentinel
        + ": "
        + (detail.isEmpty() ? sentinel.description() : detail)
        + " "
        + sentinel.remedy();
  }
}

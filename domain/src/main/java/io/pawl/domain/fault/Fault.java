// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An exception with a {@link Sentinel}, for failures outside the caller's control, such as a full
 * disk or damaged data. A refused registration is a result, not an exception.
 */
public final class Fault extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Sentinel sentinel;
  private final String detail;
  private final String remedy;

  public Fault(Sentinel sentinel, String detail) {
    this(sentinel, detail, sentinel.remedy(), /* cause= */ null);
  }

  public Fault(Sentinel sentinel, String detail, Throwable cause) {
    this(sentinel, detail, sentinel.remedy(), cause);
  }

  private Fault(Sentinel sentinel, String detail, String remedy, @Nullable Throwable cause) {
    super(
        sentinel + ": " + (detail.isEmpty() ? sentinel.description() : detail) + " " + remedy,
        cause);
    this.sentinel = sentinel;
    this.detail = detail;
    this.remedy = remedy;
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

  /** What to do next. This is the sentinel's remedy, unless the fault was {@link #reworded}. */
  public String remedy() {
    return remedy;
  }

  /**
   * Returns a fault with the same sentinel and cause, whose detail and remedy have passed through
   * {@code wording}. An application can use this to name its own commands in place of the Java
   * methods that they call.
   */
  public Fault reworded(UnaryOperator<String> wording) {
    Fault copy = new Fault(sentinel, wording.apply(detail), wording.apply(remedy), getCause());
    copy.setStackTrace(getStackTrace());
    for (Throwable suppressed : getSuppressed()) {
      copy.addSuppressed(suppressed);
    }
    return copy;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An exception with a [Sentinel], for failures outside the caller's control, such as a full disk
/// or damaged data. Inside Pawl, a refused command is a result. It becomes a fault where it reaches
/// a caller who expects a value.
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

  Fault(Sentinel sentinel, String detail, String remedy, @Nullable Throwable cause) {

    super(sentinel + ": " + asSentence(sentinel, detail) + " " + remedy, cause);
    this.sentinel = sentinel;
    this.detail = detail;
    this.remedy = remedy;
  }

  /// Ends the detail with a period if necessary, to separate it from the remedy that follows. A
  /// detail that quotes another system's message may lack one.
  private static String asSentence(Sentinel sentinel, String detail) {
    String text = detail.isEmpty() ? sentinel.description() : detail;
    return text.endsWith(".") || text.endsWith("?") || text.endsWith("!") ? text : text + ".";
  }

  public static void throwIfPresent(Optional<Fault> fault) {
    if (fault.isPresent()) {
      throw fault.get();
    }
  }

  public Sentinel sentinel() {
    return sentinel;
  }

  /// What failed, or empty if there is nothing more specific to say than the sentinel's
  /// [meaning][Sentinel#description]. The message consists of the sentinel's name, this detail and
  /// the remedy. It adds a period to a detail that does not end a sentence.
  public String detail() {
    return detail;
  }

  /// What to do next. This is usually the sentinel's remedy.
  public String remedy() {
    return remedy;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

import com.google.errorprone.annotations.Immutable;
import java.util.Locale;

/** A reason for which a command can be refused at apply time. Each slice has an enum of them. */
public interface RefusalCode {
  /**
   * A refusal is stored as a code, a fixed number of names, and a fixed number of integers. Never
   * change those, and never reuse a code. The sentinel and the template are not stored, so the
   * message can be reworded at any time.
   */
  @Immutable
  record Format(int code, int names, int numbers, Sentinel sentinel, String template) {}

  Format format();

  /** Formats the message. The arguments are the names, followed by the numbers. */
  default String message(Object... arguments) {
    return String.format(Locale.ROOT, format().template(), arguments);
  }
}

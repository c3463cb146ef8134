// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

import com.google.common.base.Throwables;
import com.google.errorprone.annotations.FormatMethod;

/// Says why an application's record or its bytes were rejected. It has no cause, and never quotes a
/// value.
public final class MismatchException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  @FormatMethod
  public MismatchException(String format, Object... arguments) {
    super(format.formatted(arguments));
  }

  /// Reports that a record's constructor threw. It keeps the stack trace but not the message, in
  /// which the application may have quoted a value. An error of the JVM is rethrown instead.
  public static MismatchException rejectedByConstructor(JsonRecord target, Throwable thrown) {
    Throwables.throwIfInstanceOf(thrown, VirtualMachineError.class);
    MismatchException mismatch =
        new MismatchException(
            "the constructor of %s threw %s.", target, thrown.getClass().getName());
    mismatch.setStackTrace(thrown.getStackTrace());
    return mismatch;
  }
}

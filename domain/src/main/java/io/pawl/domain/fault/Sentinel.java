// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.Immutable;
import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A named error, with a description and a *remedy*, which tells the user what to do. Each part of
/// Pawl declares its own in an enum, such as `CoreError`, so sentinels can be compared with `==`.
@Immutable
public interface Sentinel extends Serializable {
  @Immutable
  record Definition(Kind kind, String description, String remedy) {}

  /// Identifies the error in responses, logs and documentation. It is unique, and never changes.
  String name();

  Definition definition();

  default Kind kind() {
    return definition().kind();
  }

  default String description() {
    return definition().description();
  }

  default String remedy() {
    return definition().remedy();
  }

  /// Returns an exception for this error, with the given [detail][Fault#detail()].
  default Fault fault(String detail) {
    return new Fault(this, detail);
  }

  @FormatMethod
  default Fault fault(String template, @Nullable Object... arguments) {
    return new Fault(this, String.format(template, arguments));
  }

  @FormatMethod
  default Fault fault(Throwable cause, String template, @Nullable Object... arguments) {
    return new Fault(this, String.format(template, arguments), cause);
  }

  default boolean isAnyOf(Sentinel... candidates) {
    return List.of(candidates).contains(this);
  }
}

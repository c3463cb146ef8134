// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.primitives.Longs;
import java.util.List;
import java.util.Optional;

/// The path, query and body of an HTTP request, as a route sees them. Each accessor throws if the
/// part that it reads is malformed.
public interface HttpInput {
  /// Every value of a query parameter.
  List<String> parameters(String name);

  /// Parses the body.
  <T extends Record> T json(Class<T> type);

  /// The part of the path that the route's wildcard has matched, decoded. By default, a request has
  /// no such part.
  default String wildcard() {
    return "";
  }

  /// The first value of a query parameter, which may be an empty string.
  default Optional<String> parameter(String name) {
    return parameters(name).stream().findFirst();
  }

  /// A numeric query parameter. An empty one counts as missing.
  default Optional<Long> number(String name) {
    return parameter(name).filter(value -> !value.isEmpty()).map(_ -> requiredNumber(name));
  }

  default long requiredNumber(String name) {
    Optional<Long> number = parameter(name).map(Longs::tryParse);
    checkArgument(number.isPresent(), "?%s must be a number.", name);
    return number.get();
  }

  /// Whether a query parameter is exactly `true`.
  default boolean isTrue(String name) {
    return parameter(name).equals(Optional.of("true"));
  }
}

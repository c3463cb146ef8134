// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

import static com.google.common.base.Preconditions.checkArgument;

import org.jspecify.annotations.Nullable;

/// Converts between the values of one Java type and the maps, lists and scalars of parsed JSON.
///
/// Both methods throw [IllegalArgumentException] if their argument does not fit the type. Its
/// message may quote a value, so the enclosing record replaces it with one from its [Dialect].
interface Binding {
  /// Converts a value to maps, lists and scalars.
  ///
  /// @param depth how many records enclose the value
  Object toJson(@Nullable Object value, int depth);

  Object fromJson(@Nullable Object json);

  /// Like a cast, but throws [IllegalArgumentException] for null or another type.
  static <T> T expect(Class<T> type, @Nullable Object value) {
    checkArgument(value != null && type.isInstance(value), "Type mismatch.");
    return type.cast(value);
  }
}

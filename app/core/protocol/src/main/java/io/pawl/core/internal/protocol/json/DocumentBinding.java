// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

import org.jspecify.annotations.Nullable;

/// Binds a type to a JSON object, which can also be a whole document.
interface DocumentBinding extends Binding {
  /// Like [#fromJson], but never throws [IllegalArgumentException] for a mismatch. A document has
  /// no enclosing record that would replace it with a proper error.
  Object fromDocument(@Nullable Object json);
}

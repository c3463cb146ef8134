// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

import org.jspecify.annotations.Nullable;

/// Binds a type to a JSON object, which can also be a whole document.
interface DocumentBinding extends Binding {
  /// Like [#fromJson], but reports every mismatch itself, because a document has no enclosing
  /// record.
  Object fromDocument(@Nullable Object json);
}

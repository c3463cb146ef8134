// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

/// What differs between messages and stored rows: how strict a binding is, and whether its errors
/// address the sender of a request or the programmer of an application. The exceptions pass through
/// the enclosing records, so none may be an [IllegalArgumentException].
interface Dialect {
  /// Whether a sealed interface of records can take the place of a record.
  boolean allowsSealedInterfaces();

  RuntimeException notAnObject(JsonRecord expected);

  RuntimeException missing(JsonRecord.Component component);

  RuntimeException invalid(JsonRecord.Component component);

  RuntimeException rejectedByConstructor(JsonRecord target, Throwable thrown);

  /// Throws, unless the field may be ignored. Its name is input, and may be secret.
  void onUnknownField(JsonRecord target);
}

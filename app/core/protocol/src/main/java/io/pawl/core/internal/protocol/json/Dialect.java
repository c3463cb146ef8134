// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

/// How a binding reacts to JSON that does not fit its record. The errors of [MessageDialect]
/// address the sender of a request. Those of [RecordFormat], for stored rows, address the
/// application's programmer.
///
/// No method may return or throw an [IllegalArgumentException]. An enclosing record would take it
/// for a mismatch of its own component, and replace it with a less precise error.
interface Dialect {
  /// Whether a sealed interface of records can take the place of a record.
  boolean allowsSealedInterfaces();

  RuntimeException notAnObject(JsonRecord expected);

  RuntimeException missing(JsonRecord.Component component);

  RuntimeException invalid(JsonRecord.Component component);

  RuntimeException rejectedByConstructor(JsonRecord target, Throwable thrown);

  /// Throws, unless unknown fields may be ignored. It is not given the field's name, which is part
  /// of the input and may be secret.
  void onUnknownField(JsonRecord target);
}

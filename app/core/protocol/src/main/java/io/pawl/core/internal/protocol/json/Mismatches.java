// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

/**
 * Says how JSON differs from a record, in words for whoever can correct that: the sender of a
 * request, or the programmer of an application. The exceptions pass through the enclosing records,
 * so none may be an {@link IllegalArgumentException}.
 */
interface Mismatches {
  RuntimeException notAnObject(JsonRecord expected);

  RuntimeException missing(JsonRecord.Component component);

  RuntimeException invalid(JsonRecord.Component component);

  RuntimeException rejectedByConstructor(JsonRecord target, Throwable thrown);

  /** Throws, unless the field may be ignored. Its name is input, and may be secret. */
  void onUnknownField(JsonRecord target);
}

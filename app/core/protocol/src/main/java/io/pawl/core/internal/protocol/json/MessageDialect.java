// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

/// Reports mismatches to the other side of a connection, which knows only the names in JSON.
enum MessageDialect implements Dialect {
  /// Rejects unknown fields, so that a misspelled field is not ignored.
  REQUEST,
  /// Ignores unknown fields, which a newer server may add.
  RESPONSE;

  /// [Json#write] sees only a message's values, so it would not name their cases.
  @Override
  public boolean allowsSealedInterfaces() {
    return false;
  }

  @Override
  public RuntimeException notAnObject(JsonRecord expected) {
    return JsonReader.malformed("Expected an object.");
  }

  @Override
  public RuntimeException missing(JsonRecord.Component component) {
    return invalid(component);
  }

  @Override
  public RuntimeException invalid(JsonRecord.Component component) {
    return JsonReader.malformed("Field '%s' is missing or malformed.".formatted(component.field()));
  }

  @Override
  public RuntimeException rejectedByConstructor(JsonRecord target, Throwable thrown) {
    return thrown instanceof IllegalArgumentException
        ? JsonReader.malformed(String.valueOf(thrown.getMessage()))
        : new IllegalStateException(
            "Unexpected exception from the constructor of " + target, thrown);
  }

  @Override
  public void onUnknownField(JsonRecord target) {
    if (this == REQUEST) {
      throw JsonReader.malformed(
          "Unknown field. Valid fields: %s.".formatted(String.join(", ", target.fieldNames())));
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

/// The dialects of HTTP messages. Their errors name a field as it appears in JSON, because the
/// other side of a connection does not know the Java names.
enum MessageDialect implements Dialect {
  /// Rejects unknown fields, so that a misspelled field is not ignored.
  REQUEST,
  /// Ignores unknown fields, which a newer server may add.
  RESPONSE;

  /// Messages are written by [Json#write], without a binding. It would omit the field by which
  /// [SealedBinding] tells the records apart.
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
    return JsonReader.malformed(
        "Field '%s' is missing or malformed.".formatted(component.jsonName()));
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

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

import io.pawl.domain.fault.Fault;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Stores an application's records as JSON. Rows outlive releases, so nothing in them is ever
/// ignored. An old release that ignored an unknown field could overlook a revocation, and would
/// drop the field at its next write.
///
/// Encoding and decoding throw [MismatchException] if a value or a row does not fit the type.
/// Thread-safe.
public final class RecordFormat<T> {
  private final Class<T> type;
  private final DocumentBinding binding;

  /// @throws IllegalArgumentException unless the type is a record or a sealed interface of records,
  ///   and all components have supported types
  public RecordFormat(Class<T> type) {
    this.type = type;
    this.binding = Bindings.of(type, new RowDialect());
  }

  /// Refuses a value that would be read back as another one.
  public byte[] encode(T value) {
    Object json = binding.toJson(value, /* depth= */ 0);
    Record readBack = (Record) binding.fromDocument(json);
    RoundTrip.requireFaithful((Record) value, readBack);
    return Json.write(json).getBytes(StandardCharsets.UTF_8);
  }

  public T decode(byte[] bytes) {
    return type.cast(binding.fromDocument(parse(bytes)));
  }

  private @Nullable Object parse(byte[] bytes) {
    try {
      return JsonReader.read(JsonReader.decodeUtf8(bytes));
    } catch (Fault fault) {
      // The reader's detail starts with "JSON: ", which completes this sentence.
      throw new MismatchException("%s is not readable as %s", type.getSimpleName(), fault.detail());
    }
  }

  /// Names components as in Java, and tells the programmer what to change.
  private static final class RowDialect implements Dialect {
    @Override
    public boolean allowsSealedInterfaces() {
      return true;
    }

    @Override
    public RuntimeException notAnObject(JsonRecord expected) {
      return new MismatchException("%s is not stored as a JSON object.", expected);
    }

    @Override
    public RuntimeException missing(JsonRecord.Component component) {
      return new MismatchException(
          "%s is null or missing. A component that can be absent, such as a new one, must be an Optional that is never null.",
          component);
    }

    @Override
    public RuntimeException invalid(JsonRecord.Component component) {
      return new MismatchException(
          "%s contains null, or is not a valid %s. Check it against the limits in docs/reference/record-format.md. A stored row may be from another release, such as one with a new enum constant.",
          component, component.type().getTypeName());
    }

    @Override
    public RuntimeException rejectedByConstructor(JsonRecord target, Throwable thrown) {
      return MismatchException.rejectedByConstructor(target, thrown);
    }

    @Override
    public void onUnknownField(JsonRecord target) {
      throw new MismatchException(
          "a stored %s has a field other than %s. Another release may have written it. Deploy a release that declares the field, as an Optional if you no longer need it.",
          target, target.fieldNames());
    }
  }
}

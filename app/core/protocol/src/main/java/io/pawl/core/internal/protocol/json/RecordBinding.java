// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.core.internal.protocol.json.JsonRecord.Component;
import java.lang.reflect.InvocationTargetException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Binds a record to a JSON object, with a field for each component that is not an empty optional.
final class RecordBinding implements DocumentBinding {
  private final JsonRecord type;
  private final Dialect dialect;
  private final Map<String, Field> fields = new LinkedHashMap<>();

  /// A component and its binding. For an `Optional<T>`, the binding is that of `T`.
  private record Field(Component component, Binding binding, boolean isOptional) {}

  RecordBinding(JsonRecord type, Dialect dialect) {
    this.type = type;
    this.dialect = dialect;
  }

  /// Adds the next component, before this binding is used. The components cannot be passed to the
  /// constructor, because a record may contain its own type, and then needs this very binding.
  void add(Component component, Binding binding, boolean isOptional) {
    checkArgument(
        fields.put(component.jsonName(), new Field(component, binding, isOptional)) == null,
        "%s has the same name in JSON as another component. Rename one of them.",
        component);
  }

  @Override
  public Map<String, Object> toJson(@Nullable Object instance, int depth) {
    // JsonReader enforces the exact limit when it reads. This check only keeps a deeply nested
    // value from overflowing the stack.
    if (depth >= JsonReader.MAX_DEPTH) {
      throw new MismatchException(
          "%s is nested more than %s levels deep. Flatten the value, for example into a List.",
          type, JsonReader.MAX_DEPTH);
    }
    Record source = Binding.expect(Record.class, instance);
    Map<String, Object> object = new LinkedHashMap<>();
    fields.forEach(
        (name, field) -> write(field, source, depth).ifPresent(json -> object.put(name, json)));
    return object;
  }

  private Optional<Object> write(Field field, Record source, int depth) {
    Object value = field.component().valueIn(source);
    if (value == null) {
      throw dialect.missing(field.component());
    }
    Optional<?> content = field.isOptional() ? (Optional<?>) value : Optional.of(value);
    try {
      return content.map(present -> field.binding().toJson(present, depth + 1));
    } catch (IllegalArgumentException _) {
      throw dialect.invalid(field.component());
    }
  }

  @Override
  public Object fromDocument(@Nullable Object json) {
    if (!(json instanceof Map)) {
      throw dialect.notAnObject(type);
    }
    return fromJson(json);
  }

  @Override
  public Object fromJson(@Nullable Object json) {
    Map<?, ?> object = Binding.expect(Map.class, json);
    if (!fields.keySet().containsAll(object.keySet())) {
      dialect.onUnknownField(type);
    }
    try {
      return type.create(fields.values().stream().map(field -> read(field, object)).toArray());
    } catch (InvocationTargetException e) {
      throw dialect.rejectedByConstructor(type, e.getTargetException());
    }
  }

  private Object read(Field field, Map<?, ?> object) {
    Optional<Object> value;
    try {
      value =
          Optional.ofNullable(object.get(field.component().jsonName()))
              .map(field.binding()::fromJson);
    } catch (IllegalArgumentException _) {
      throw dialect.invalid(field.component());
    }
    return field.isOptional() ? value : value.orElseThrow(() -> dialect.missing(field.component()));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

import com.google.common.base.CaseFormat;
import com.google.common.base.CharMatcher;
import com.google.common.primitives.Primitives;
import io.pawl.domain.wire.Bytes;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Binds one record class to JSON objects, using reflection. */
final class JsonRecord {
  private static final ClassValue<JsonRecord> CACHE =
      new ClassValue<>() {
        @Override
        protected JsonRecord computeValue(Class<?> type) {
          return new JsonRecord(type);
        }
      };

  private record Field(String name, Type type, Method accessor) {}

  private final List<Field> fields;
  private final Constructor<?> constructor;

  private JsonRecord(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    this.fields = Arrays.stream(components).map(JsonRecord::field).toList();
    try {
      this.constructor =
          type.getDeclaredConstructor(
              Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("No canonical constructor in " + type, e);
    }
    constructor.setAccessible(true);
  }

  private static Field field(RecordComponent component) {
    component.getAccessor().setAccessible(true);
    return new Field(
        CaseFormat.LOWER_CAMEL.to(
            CaseFormat.LOWER_UNDERSCORE, CharMatcher.is('_').trimTrailingFrom(component.getName())),
        component.getGenericType(),
        component.getAccessor());
  }

  static JsonRecord of(Class<?> type) {
    return CACHE.get(type);
  }

  Map<String, @Nullable Object> fields(Record object) {
    Map<String, @Nullable Object> values = new LinkedHashMap<>();
    for (Field field : fields) {
      try {
        Object value = field.accessor().invoke(object);
        if (!Optional.empty().equals(value)) {
          values.put(field.name(), value);
        }
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(
            "Cannot read record component %s.".formatted(field.name()), e);
      }
    }
    return values;
  }

  /**
   * Creates a record from a parsed JSON object.
   *
   * @param strict whether to reject unknown fields
   */
  Object read(@Nullable Object json, boolean strict) {
    if (!(json instanceof Map<?, ?> object)) {
      throw JsonReader.malformed("Expected an object.");
    }
    for (Object name : strict ? object.keySet() : List.of()) {
      if (fields.stream().noneMatch(field -> field.name().equals(name))) {
        throw JsonReader.malformed(
            "Unknown field. Valid fields: %s."
                .formatted(String.join(", ", fields.stream().map(Field::name).toList())));
      }
    }
    try {
      return constructor.newInstance(
          fields.stream().map(field -> value(object, field, strict)).toArray());
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof IllegalArgumentException invalid) {
        throw JsonReader.malformed(String.valueOf(invalid.getMessage()));
      }
      throw new IllegalStateException("Unexpected exception from " + constructor, e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot invoke " + constructor, e);
    }
  }

  private static Object value(Map<?, ?> object, Field field, boolean strict) {
    try {
      return value(object.get(field.name()), field.type(), strict);
    } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
      throw JsonReader.malformed("Field '%s' is missing or malformed.".formatted(field.name()));
    }
  }

  private static Object value(@Nullable Object json, Type type, boolean strict) {
    if (type instanceof ParameterizedType generic) {
      Type element = generic.getActualTypeArguments()[0];
      if (generic.getRawType() == Optional.class) {
        return Optional.ofNullable(json).map(present -> value(present, element, strict));
      }
      if (generic.getRawType() == List.class && json instanceof List<?> array) {
        return array.stream().map(item -> value(item, element, strict)).toList();
      }
    }
    if (type instanceof Class<?> rawType && json != null) {
      if (rawType.isRecord()) {
        return of(rawType).read(json, strict);
      }
      if (rawType.isInstance(json) || (rawType == boolean.class && json instanceof Boolean)) {
        return json;
      }
      if (json instanceof Number number
          && (rawType == long.class || Primitives.unwrap(rawType) == int.class)) {
        BigDecimal exact = new BigDecimal(number.toString());
        return rawType == long.class ? (Object) exact.longValueExact() : exact.intValueExact();
      }
      if (json instanceof String string) {
        return value(string, rawType);
      }
    }
    throw new IllegalArgumentException("Type mismatch.");
  }

  private static Object value(String string, Class<?> type) {
    if (type == Instant.class) {
      return Instant.parse(string);
    }
    if (type == Bytes.class) {
      return Bytes.wrap(Base64.getDecoder().decode(string));
    }
    return Arrays.stream(type.isEnum() ? type.getEnumConstants() : new Object[0])
        .filter(constant -> Json.name((Enum<?>) constant).equals(string))
        .findFirst()
        .orElseThrow(IllegalArgumentException::new);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.json;

import com.google.common.base.CaseFormat;
import com.google.common.base.CharMatcher;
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
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Binds one record class to JSON objects, using reflection. */
final class JsonRecord {
  private static final ClassValue<JsonRecord> KNOWN =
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
    return KNOWN.get(type);
  }

  Map<String, @Nullable Object> fields(Record object) {
    Map<String, @Nullable Object> found = new LinkedHashMap<>();
    for (Field field : fields) {
      try {
        Object value = field.accessor().invoke(object);
        if (!Optional.empty().equals(value)) {
          found.put(field.name(), value);
        }
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(
            "Cannot read record component %s.".formatted(field.name()), e);
      }
    }
    return found;
  }

  /**
   * Creates a record from a parsed JSON object.
   *
   * @param exactly whether to reject unknown fields
   */
  Object read(@Nullable Object json, boolean exactly) {
    if (!(json instanceof Map<?, ?> object)) {
      throw Json.malformed("Expected an object.");
    }
    for (Object name : exactly ? object.keySet() : List.of()) {
      if (fields.stream().noneMatch(field -> field.name().equals(name))) {
        throw Json.malformed(
            "Unknown field. Valid fields: %s."
                .formatted(String.join(", ", fields.stream().map(Field::name).toList())));
      }
    }
    try {
      return constructor.newInstance(
          fields.stream().map(field -> value(object, field, exactly)).toArray());
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof IllegalArgumentException refused) {
        throw Json.malformed(String.valueOf(refused.getMessage()));
      }
      throw new IllegalStateException("Unexpected exception from " + constructor, e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot invoke " + constructor, e);
    }
  }

  private static Object value(Map<?, ?> object, Field field, boolean exactly) {
    try {
      return value(object.get(field.name()), field.type(), exactly);
    } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
      throw Json.malformed("Field '%s' is missing or malformed.".formatted(field.name()));
    }
  }

  private static Object value(@Nullable Object json, Type type, boolean exactly) {
    if (type instanceof ParameterizedType generic) {
      Type element = generic.getActualTypeArguments()[0];
      if (generic.getRawType() == Optional.class) {
        return Optional.ofNullable(json).map(present -> value(present, element, exactly));
      }
      if (generic.getRawType() == List.class && json instanceof List<?> array) {
        return array.stream().map(each -> value(each, element, exactly)).toList();
      }
    }
    if (type instanceof Class<?> plain && json != null) {
      if (plain.isRecord()) {
        return of(plain).read(json, exactly);
      }
      if (plain.isInstance(json) || (plain == boolean.class && json instanceof Boolean)) {
        return json;
      }
      if (json instanceof Number number && (plain == long.class || plain == int.class)) {
        BigDecimal exact = new BigDecimal(number.toString());
        return plain == long.class ? (Object) exact.longValueExact() : exact.intValueExact();
      }
      if (json instanceof String text) {
        return value(text, plain);
      }
    }
    throw new IllegalArgumentException("Type mismatch.");
  }

  private static Object value(String text, Class<?> type) {
    if (type == Instant.class) {
      return Instant.parse(text);
    }
    if (type == Bytes.class) {
      return Bytes.owning(Base64.getDecoder().decode(text));
    }
    return Arrays.stream(type.isEnum() ? type.getEnumConstants() : new Object[0])
        .filter(constant -> ((Enum<?>) constant).name().toLowerCase(Locale.ROOT).equals(text))
        .findFirst()
        .orElseThrow(IllegalArgumentException::new);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Takes the instances of one record class apart, and puts them together, using reflection. It also
/// derives each component's name in JSON, which is in snake case.
public final class JsonRecord {
  private static final ClassValue<JsonRecord> CACHE =
      new ClassValue<>() {
        @Override
        protected JsonRecord computeValue(Class<?> type) {
          return new JsonRecord(type);
        }
      };

  /// A run of capitals starts one word, so `ownerID` and `ownerId` are the same field.
  private static final Pattern WORD_START = Pattern.compile("(?<=[^A-Z])(?=[A-Z])");

  private final List<Component> components;
  private final Constructor<?> constructor;

  /// A component of the record.
  ///
  /// @param jsonName its name in JSON
  /// @param storage the private field that holds its value
  public record Component(String jsonName, Type type, Method accessor, Field storage) {
    private static Component of(RecordComponent component) {
      component.getAccessor().setAccessible(true);
      return new Component(
          jsonNameOf(component),
          component.getGenericType(),
          component.getAccessor(),
          storageOf(component));
    }

    /// Drops trailing underscores, so that a field can be named like a Java keyword.
    private static String jsonNameOf(RecordComponent component) {
      String name = CharMatcher.is('_').trimTrailingFrom(component.getName());
      return Ascii.toLowerCase(WORD_START.matcher(name).replaceAll("_"));
    }

    private static Field storageOf(RecordComponent component) {
      try {
        Field storage = component.getDeclaringRecord().getDeclaredField(component.getName());
        // This fails if the record's package is exported but not open. Only heldBy needs the
        // access, so such a record can still be decoded.
        storage.trySetAccessible();
        return storage;
      } catch (NoSuchFieldException e) {
        throw new IllegalStateException("No field for record component " + component, e);
      }
    }

    /// Returns what the component's accessor returns.
    @Nullable Object valueIn(Object instance) {
      try {
        return accessor.invoke(instance);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("Cannot read record component %s.".formatted(this), e);
      }
    }

    /// Returns what the private field holds, which an overridden accessor cannot disguise.
    public @Nullable Object heldBy(Object instance) {
      try {
        return storage.get(instance);
      } catch (IllegalAccessException _) {
        throw new MismatchException(
            "%s is in a package that is not open. Add an 'opens' directive to its module.", this);
      }
    }

    /// Its name in Java, such as `Card.expiresAt`.
    @Override
    public String toString() {
      return accessor.getDeclaringClass().getSimpleName() + "." + accessor.getName();
    }
  }

  private JsonRecord(Class<?> type) {
    RecordComponent[] declared = type.getRecordComponents();
    this.components = Arrays.stream(declared).map(Component::of).toList();
    try {
      this.constructor =
          type.getDeclaredConstructor(
              Arrays.stream(declared).map(RecordComponent::getType).toArray(Class<?>[]::new));
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("No canonical constructor in " + type, e);
    }
    constructor.setAccessible(true);
  }

  public static JsonRecord of(Class<?> type) {
    return CACHE.get(type);
  }

  public List<Component> components() {
    return components;
  }

  List<String> fieldNames() {
    return components.stream().map(Component::jsonName).toList();
  }

  /// Returns the values of an instance by their names in JSON, without the empty optionals.
  Map<String, @Nullable Object> fields(Record instance) {
    Map<String, @Nullable Object> values = new LinkedHashMap<>();
    for (Component component : components) {
      Object value = component.valueIn(instance);
      if (!Optional.empty().equals(value)) {
        values.put(component.jsonName(), value);
      }
    }
    return values;
  }

  /// Calls the canonical constructor.
  ///
  /// @throws InvocationTargetException with whatever the constructor threw
  public Object create(Object[] values) throws InvocationTargetException {
    try {
      return constructor.newInstance(values);
    } catch (InstantiationException | IllegalAccessException e) {
      throw new IllegalStateException("Cannot invoke " + constructor, e);
    }
  }

  @Override
  public String toString() {
    return constructor.getDeclaringClass().getSimpleName();
  }
}

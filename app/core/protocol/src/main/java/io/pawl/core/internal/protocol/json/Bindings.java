// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.pawl.core.internal.protocol.json.JsonRecord.Component;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Builds the [Binding] of a record, and of every type that the record can contain. The bindings of
/// lists, sets and maps are at the end of this file.
final class Bindings {
  private final Dialect dialect;

  /// Includes the records that are still being bound, so that a recursive type is bound once.
  private final Map<Class<?>, RecordBinding> records = new HashMap<>();

  private Bindings(Dialect dialect) {
    this.dialect = dialect;
  }

  /// Returns a thread-safe binding.
  ///
  /// @throws IllegalArgumentException if the type, or that of any component, is unsupported
  static DocumentBinding of(Class<?> type, Dialect dialect) {
    return new Bindings(dialect)
        .ofObject(type)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "%s is neither a record nor a sealed interface of records. Wrap it in a record, or use another codec. In Kotlin, mark a data class with @JvmRecord."
                    .formatted(type.getTypeName())));
  }

  /// Returns empty unless the type is a record, or a sealed interface that the dialect allows.
  private Optional<DocumentBinding> ofObject(Class<?> type) {
    if (type.isRecord()) {
      return Optional.of(ofRecord(type));
    }
    if (SealedBinding.isSealedInterface(type) && dialect.allowsSealedInterfaces()) {
      return Optional.of(new SealedBinding(type, this::ofRecord));
    }
    return Optional.empty();
  }

  private RecordBinding ofRecord(Class<?> type) {
    RecordBinding known = records.get(type);
    if (known != null) {
      return known;
    }
    RecordBinding binding = new RecordBinding(JsonRecord.of(type), dialect);
    records.put(type, binding);
    for (Component component : JsonRecord.of(type).components()) {
      boolean isOptional = isGeneric(component.type(), Optional.class);
      Type content = isOptional ? argumentOf(component.type(), 0) : component.type();
      binding.add(component, ofType(content, component), isOptional);
    }
    return binding;
  }

  /// Returns the binding of a component's type, or of a type argument within it.
  ///
  /// @param owner the component, which errors name
  private Binding ofType(Type type, Component owner) {
    if (isGeneric(type, List.class)) {
      return new ListBinding(ofType(argumentOf(type, 0), owner));
    }
    if (isGeneric(type, Set.class)) {
      return new SetBinding(new ListBinding(ofType(argumentOf(type, 0), owner)));
    }
    if (isGeneric(type, Map.class)) {
      return new MapBinding(
          ofMapKey(argumentOf(type, 0), owner), ofType(argumentOf(type, 1), owner));
    }
    if (!(type instanceof Class<?> plain)) {
      throw unsupported(type, owner);
    }
    Optional<DocumentBinding> object = ofObject(plain);
    return object.isPresent()
        ? object.get()
        : ScalarBinding.of(plain).orElseThrow(() -> unsupported(type, owner));
  }

  /// Returns the binding of a map's keys, which must be scalars to serve as the names of fields.
  /// Refuses `byte[]`, because a map compares arrays by identity.
  private ScalarBinding ofMapKey(Type type, Component owner) {
    if (type != byte[].class && ofType(type, owner) instanceof ScalarBinding scalar) {
      return scalar;
    }
    throw new IllegalArgumentException(
        "%s has a map whose keys are of type %s. Use strings, numbers, enums, UUIDs or times as keys."
            .formatted(owner, type.getTypeName()));
  }

  private static IllegalArgumentException unsupported(Type type, Component owner) {
    return new IllegalArgumentException(
        "%s uses the unsupported type %s. Use a primitive, String, byte[], UUID, BigDecimal, a time such as Instant, an enum, a record or a sealed interface of records without type parameters, or a List, Set or Map of those. Only a component itself can be Optional."
            .formatted(owner, type.getTypeName()));
  }

  private static boolean isGeneric(Type type, Class<?> rawType) {
    return type instanceof ParameterizedType generic && generic.getRawType() == rawType;
  }

  private static Type argumentOf(Type generic, int index) {
    return ((ParameterizedType) generic).getActualTypeArguments()[index];
  }

  private record ListBinding(Binding elements) implements Binding {
    @Override
    public Object toJson(@Nullable Object value, int depth) {
      Collection<?> collection = Binding.expect(Collection.class, value);
      return collection.stream().map(element -> elements.toJson(element, depth)).toList();
    }

    @Override
    public List<Object> fromJson(@Nullable Object json) {
      List<?> array = Binding.expect(List.class, json);
      return array.stream().map(elements::fromJson).toList();
    }
  }

  private record SetBinding(ListBinding list) implements Binding {
    @Override
    public Object toJson(@Nullable Object value, int depth) {
      return list.toJson(value, depth);
    }

    @Override
    public Object fromJson(@Nullable Object json) {
      List<Object> elements = list.fromJson(json);
      Set<Object> set = ImmutableSet.copyOf(elements);
      checkArgument(set.size() == elements.size(), "Duplicate element.");
      return set;
    }
  }

  /// Binds a map to an object. Guava's builders keep the order of the entries, and reject duplicate
  /// keys.
  private record MapBinding(ScalarBinding keys, Binding values) implements Binding {
    @Override
    public Object toJson(@Nullable Object value, int depth) {
      Map<?, ?> map = Binding.expect(Map.class, value);
      ImmutableMap.Builder<String, Object> object = ImmutableMap.builder();
      map.forEach((key, content) -> object.put(keys.print(key), values.toJson(content, depth)));
      return object.buildOrThrow();
    }

    @Override
    public Object fromJson(@Nullable Object json) {
      Map<?, ?> object = Binding.expect(Map.class, json);
      ImmutableMap.Builder<Object, Object> map = ImmutableMap.builder();
      object.forEach(
          (name, content) -> map.put(keys.parse((String) name), values.fromJson(content)));
      return map.buildOrThrow();
    }
  }
}

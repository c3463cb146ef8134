// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Binds a sealed interface of records. Each record is a *case*, and is stored as usual, with one
/// more field for its simple name:
///
/// ```java
/// {"@type":"Card","number":"4111"}
/// ```
///
/// Only that name identifies a case, so a release can reorder the cases, or regroup them under
/// nested interfaces. No Java component can be called `@type`, so a case is never mistaken for a
/// plain record, or a plain record for a case. A stored name is only looked up among the cases, and
/// never loads a class.
final class SealedBinding implements DocumentBinding {
  private static final String TYPE_FIELD = "@type";

  private final Class<?> type;
  private final Map<String, RecordBinding> cases;

  /// @throws IllegalArgumentException if the interface permits anything but records and sealed
  ///   interfaces of records, or if two records have the same name
  SealedBinding(Class<?> type, Function<Class<?>, RecordBinding> bindRecord) {
    Map<String, Class<?>> records = new HashMap<>();
    collectCases(type, records);
    this.type = type;
    this.cases = ImmutableSortedMap.copyOf(Maps.transformValues(records, bindRecord::apply));
  }

  static boolean isSealedInterface(Class<?> type) {
    return type.isInterface() && type.isSealed();
  }

  private static void collectCases(Class<?> sealed, Map<String, Class<?>> records) {
    for (Class<?> permitted : sealed.getPermittedSubclasses()) {
      if (isSealedInterface(permitted)) {
        collectCases(permitted, records);
      } else {
        addCase(sealed, permitted, records);
      }
    }
  }

  /// Accepts the same record twice, because it may implement several of the nested interfaces.
  private static void addCase(Class<?> sealed, Class<?> permitted, Map<String, Class<?>> records) {
    checkArgument(
        permitted.isRecord(),
        "%s permits %s, which is neither a record nor a sealed interface. Make it a record, which needs no components, or wrap it in one. In Kotlin, use a data class with @JvmRecord.",
        sealed.getSimpleName(),
        permitted.getName());
    Class<?> namesake = records.computeIfAbsent(permitted.getSimpleName(), _ -> permitted);
    checkArgument(
        namesake == permitted,
        "The cases %s and %s have the same simple name, which is all that a row stores. Rename the one that no row uses yet.",
        namesake.getName(),
        permitted.getName());
  }

  @Override
  public Object toJson(@Nullable Object value, int depth) {
    String name = Binding.expect(type, value).getClass().getSimpleName();
    Map<String, Object> object = new LinkedHashMap<>();
    object.put(TYPE_FIELD, name);
    object.putAll(caseNamed(name).toJson(value, depth));
    return object;
  }

  @Override
  public Object fromDocument(@Nullable Object json) {
    if (!(json instanceof Map)) {
      throw new MismatchException("%s is not stored as a JSON object.", type.getSimpleName());
    }
    return fromJson(json);
  }

  @Override
  public Object fromJson(@Nullable Object json) {
    Map<?, ?> object = Binding.expect(Map.class, json);
    if (!(object.get(TYPE_FIELD) instanceof String name)) {
      throw new MismatchException(
          "a stored %s does not name its case. Another release may have written it as a plain record. See 'Sealed interfaces' in docs/reference/record-format.md for how to read both.",
          type.getSimpleName());
    }
    return caseNamed(name).fromJson(Maps.filterKeys(object, field -> !TYPE_FIELD.equals(field)));
  }

  /// The error does not quote an unknown name, which comes from a row and may be secret.
  private RecordBinding caseNamed(String name) {
    RecordBinding binding = cases.get(name);
    if (binding == null) {
      throw new MismatchException(
          "a stored %s is a case other than %s. Another release may have written it. Deploy a release that declares the case, under the name that it had then.",
          type.getSimpleName(), cases.keySet());
    }
    return binding;
  }
}

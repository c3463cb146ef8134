// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

import com.google.common.collect.HashMultiset;
import io.pawl.core.internal.protocol.json.JsonRecord.Component;
import io.pawl.domain.wire.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Checks that a record is read back as it was written.
///
/// A record is stored through its accessors, and read through its constructor. Both are application
/// code, and can change a value: an accessor may mask a card number, and a constructor may hash a
/// password. Asking the record would not reveal that, because its accessors return the same mask
/// for the original and for the copy, and its `equals` may be overridden too.
///
/// This class therefore compares the *state* of the two: a tree of what their private fields hold.
final class RoundTrip {
  private RoundTrip() {}

  /// @throws MismatchException with the name of a component that differs
  static void requireFaithful(Record original, Record readBack) {
    for (Component component : JsonRecord.of(original.getClass()).components()) {
      requireSame(stateOf(component, original), stateOf(component, readBack), component);
    }
  }

  /// Descends into the branch that differs, so that the error names the innermost component. If no
  /// branch differs, the difference lies in this component itself.
  private static void requireSame(
      @Nullable Object original, @Nullable Object readBack, Component component) {
    if (Objects.equals(original, readBack)) {
      return;
    }
    if (original instanceof Map<?, ?> branches && readBack instanceof Map<?, ?> others) {
      branches.forEach((label, branch) -> {
        Component innermost = label instanceof Component inner ? inner : component;
        requireSame(branch, others.get(label), innermost);
      });
    }
    throw new MismatchException(
        "%s would be read back as another value, because an accessor or a constructor changes it. Mask a value in a method with another name, and hash it before you create the record.",
        component);
  }

  private static @Nullable Object stateOf(Component component, Record instance) {
    Object held = component.heldBy(instance);
    // A null has no content to lose, so the accessor may store a default in its place.
    return stateOf(held == null ? component.valueIn(instance) : held);
  }

  /// Returns a leaf, or a map from the labels of a value's parts to their states. A label is a
  /// list's index, a map's key or a record's component. A set is a leaf, because its elements have
  /// no labels.
  private static @Nullable Object stateOf(@Nullable Object value) {
    return switch (value) {
      case null -> null;
      case byte[] array -> Bytes.wrap(array);
      case Optional<?> optional -> stateOfList(optional.stream().toList());
      case List<?> list -> stateOfList(list);
      case Map<?, ?> map -> stateOfMap(map);
      case Set<?> set -> HashMultiset.create(set.stream().map(RoundTrip::stateOf).toList());
      case Record instance -> stateOfRecord(instance);
      default -> value;
    };
  }

  private static Object stateOfList(List<?> list) {
    Map<Integer, @Nullable Object> state = new LinkedHashMap<>();
    list.forEach(element -> state.put(state.size(), stateOf(element)));
    return state;
  }

  private static Object stateOfMap(Map<?, ?> map) {
    Map<Object, @Nullable Object> state = new LinkedHashMap<>();
    // The keys are scalars, which are their own state.
    map.forEach((key, content) -> state.put(key, stateOf(content)));
    return state;
  }

  private static Object stateOfRecord(Record instance) {
    Map<Object, @Nullable Object> state = new LinkedHashMap<>();
    // Two cases of a sealed interface that have no components differ only in their class.
    state.put("class", instance.getClass());
    for (Component component : JsonRecord.of(instance.getClass()).components()) {
      state.put(component, stateOf(component, instance));
    }
    return state;
  }
}

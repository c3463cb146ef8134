// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import com.google.common.primitives.Primitives;
import io.pawl.core.internal.protocol.json.JsonRecord.Component;
import io.pawl.core.internal.protocol.json.MismatchException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// Encodes one component of a [record key][RecordKeyCodec] with the built-in codec for its type. It
/// checks the type of each value, because the compiler cannot check the arguments of
/// [KeyRange#withLeading].
final class ComponentCodec extends Codec<Object> {
  /// Enums are left out. Stored by name, they would not sort in the order of their declaration.
  /// Stored by ordinal, their keys would change if the constants were reordered.
  private static final Map<Class<?>, Codec<?>> BUILT_IN =
      Map.of(
          String.class, Codec.UTF_8,
          byte[].class, Codec.BYTES,
          Long.class, Codec.LONG,
          Integer.class, Codec.INTEGER,
          UUID.class, Codec.UUID,
          Instant.class, Codec.INSTANT,
          LocalDate.class, Codec.LONG.map(LocalDate::toEpochDay, LocalDate::ofEpochDay));

  final Component component;

  private ComponentCodec(Component component, Class<?> type, Codec<Object> codec) {
    super(
        value -> codec.toBytes(requireType(component, type, value)),
        bytes -> decodeOrExplain(component, codec, bytes),
        /* suitsKeys= */ true);
    this.component = component;
  }

  /// Returns the codec for a component's declared type.
  ///
  /// @param enclosing the records that contain the component, directly or not
  /// @throws IllegalArgumentException if a key cannot have a component of this type
  @SuppressWarnings("unchecked") // The codec receives only values of its type.
  static ComponentCodec of(Component component, List<Class<?>> enclosing) {
    Class<?> type = Primitives.wrap(component.accessor().getReturnType());
    Codec<?> codec = type.isRecord() ? RecordKeyCodec.of(type, enclosing) : BUILT_IN.get(type);
    if (codec == null) {
      throw new IllegalArgumentException(
          "%s has the type %s, which a key cannot have. Use int, long, String, byte[], UUID, Instant, LocalDate, or a record of those. For an enum, use its name."
              .formatted(component, component.type().getTypeName()));
    }
    return new ComponentCodec(component, type, (Codec<Object>) codec);
  }

  /// Takes this component from a whole key, and encodes it.
  byte[] toBytesFromKey(Object key) throws Exception {
    Object value = component.heldBy(key);
    if (value == null) {
      throw new MismatchException("%s is null. Give every component of a key a value.", component);
    }
    return toBytes(value);
  }

  private static Object requireType(Component component, Class<?> type, Object value) {
    if (!type.isInstance(value)) {
      throw new InvalidRangeException(
          "%s has the type %s, but the range has a %s for it. Give KeyRange.withLeading the components in the order of their declaration, each with its exact type.",
          component, component.type().getTypeName(), value.getClass().getTypeName());
    }
    return value;
  }

  private static Object decodeOrExplain(Component component, Codec<Object> codec, byte[] bytes) {
    try {
      return codec.fromBytes(bytes);
    } catch (MismatchException ofNestedRecord) {
      throw ofNestedRecord;
    } catch (Exception _) {
      throw invalidInStoredKey(component);
    }
  }

  /// Returns the error for stored bytes that are not a value of the component.
  static MismatchException invalidInStoredKey(Component component) {
    return new MismatchException(
        "a stored key has no valid %s. Declare the components with which the table was written, in the same order. To change them, move the rows to a new table.",
        component);
  }

  /// The component's name, such as `Seat.row`.
  @Override
  public String toString() {
    return component.toString();
  }
}

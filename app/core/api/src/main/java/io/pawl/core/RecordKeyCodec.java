// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import io.pawl.core.internal.protocol.json.JsonRecord;
import io.pawl.core.internal.protocol.json.MismatchException;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.InvocationTargetException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/// Encodes records so that they sort by their components. Each component but the last is encoded
/// like the first part of a pair, so `(a, b, c)` has the same bytes as the pair of `a` and the pair
/// of `b` and `c`.
///
/// ```
/// record key    leading* | last component
/// leading       component, with each 00 replaced by 00 ff | 00 00
/// ```
///
/// The codec reads a record's fields, and not its accessors. An accessor that masks a card number
/// would give different cards the same row. [JsonRecord] supplies only the reflection, and no JSON
/// is involved.
final class RecordKeyCodec<K> extends Codec<K> {
  final List<ComponentCodec> components;

  private RecordKeyCodec(Class<K> type, List<ComponentCodec> components) {
    super(
        key -> encodeKey(key, components),
        bytes -> type.cast(decodeKey(bytes, JsonRecord.of(type), components)),
        /* suitsKeys= */ true);
    this.components = components;
  }

  /// Returns the codec for a whole key, or for a record that is a component of one.
  ///
  /// @param enclosing the records that contain this one, which are none for a whole key
  /// @throws IllegalArgumentException if the type cannot be a key
  static <K> RecordKeyCodec<K> of(Class<K> type, List<Class<?>> enclosing) {
    String name = type.getSimpleName();
    checkArgument(type.isRecord(), "%s is not a record. Use another codec.", name);
    checkArgument(
        !enclosing.contains(type), "%s contains itself. Remove that component from the key.", name);
    List<Class<?>> path = ImmutableList.<Class<?>>builder().addAll(enclosing).add(type).build();
    List<ComponentCodec> components =
        JsonRecord.of(type).components().stream().map(it -> ComponentCodec.of(it, path)).toList();
    checkArgument(!components.isEmpty(), "%s has no components. Give the key at least one.", name);
    return new RecordKeyCodec<>(type, components);
  }

  /// Returns the prefix that identifies the keys with these leading components. At least one more
  /// component must follow them.
  byte[] prefixOf(List<?> leading) throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (int i = 0; i < leading.size(); i++) {
      out.writeBytes(PairCodec.terminate(components.get(i).toBytes(leading.get(i))));
    }
    return out.toByteArray();
  }

  private static byte[] encodeKey(Object key, List<ComponentCodec> components) throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (ComponentCodec leading : components.subList(0, components.size() - 1)) {
      out.writeBytes(PairCodec.terminate(leading.toBytesFromKey(key)));
    }
    out.writeBytes(components.getLast().toBytesFromKey(key));
    return out.toByteArray();
  }

  private static Object decodeKey(byte[] bytes, JsonRecord type, List<ComponentCodec> components)
      throws Exception {
    Object key;
    try {
      key = type.create(decodeComponents(bytes, components));
    } catch (InvocationTargetException e) {
      throw MismatchException.rejectedByConstructor(type, e.getTargetException());
    }
    // The record's constructor may have changed a component. A scan would then return a key with
    // which a lookup or a removal misses the row.
    if (!Arrays.equals(encodeKey(key, components), bytes)) {
      throw new MismatchException(
          "%s would be read back as another key, because its constructor changes a component. Hash or normalize the value before you create the key.",
          type);
    }
    return key;
  }

  private static Object[] decodeComponents(byte[] bytes, List<ComponentCodec> components)
      throws Exception {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    Object[] values = new Object[components.size()];
    int last = values.length - 1;
    for (int i = 0; i < last; i++) {
      values[i] = components.get(i).fromBytes(readLeading(in, components.get(i)));
    }
    values[last] =
        components.getLast().fromBytes(Arrays.copyOfRange(bytes, in.position(), bytes.length));
    return values;
  }

  private static byte[] readLeading(ByteBuffer in, ComponentCodec codec) {
    try {
      return PairCodec.readTerminated(in);
    } catch (BufferUnderflowException | IllegalArgumentException _) {
      throw ComponentCodec.invalidInStoredKey(codec.component);
    }
  }
}

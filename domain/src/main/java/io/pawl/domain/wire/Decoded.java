// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.wire;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.util.function.Function;

/// The result of decoding untrusted bytes: either a value, or the reason why they are malformed.
public sealed interface Decoded<T> {

  /// The input was valid and fully consumed.
  record Value<T>(T value) implements Decoded<T> {}

  /// The bytes are malformed. `detail` says where.
  record Malformed<T>(Sentinel sentinel, String detail) implements Decoded<T> {}

  /// Runs a parser and checks that it consumed the whole input. An [IllegalArgumentException] from
  /// a constructor also marks the input as malformed.
  ///
  /// @param malformed the error to report, unless the parser throws a more specific one
  static <T> Decoded<T> parse(Bytes bytes, Sentinel malformed, Function<ByteReader, T> parser) {
    ByteReader in = new ByteReader(bytes, malformed);
    try {
      T value = parser.apply(in);
      in.expectEnd();
      return new Value<>(value);
    } catch (Fault fault) {
      return new Malformed<>(fault.sentinel(), fault.detail());
    } catch (IllegalArgumentException invalid) {
      return new Malformed<>(malformed, String.valueOf(invalid.getMessage()));
    }
  }

  /// Returns the value, or the result of `otherwise` for malformed bytes.
  default T orElse(Function<Malformed<T>, T> otherwise) {
    return switch (this) {
      case Value<T> decoded -> decoded.value();
      case Malformed<T> malformed -> otherwise.apply(malformed);
    };
  }

  /// Returns the value.
  ///
  /// @throws Fault if the bytes are malformed
  default T orElseThrow() {
    return orElse(malformed -> {
      throw new Fault(malformed.sentinel(), malformed.detail());
    });
  }
}

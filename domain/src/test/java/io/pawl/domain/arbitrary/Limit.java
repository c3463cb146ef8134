// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.arbitrary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pawl.domain.wire.Bytes;
import java.util.function.LongFunction;

/// The range of a number or a size that a constructor must accept, with both ends included.
public record Limit(String name, long min, long max, LongFunction<?> constructor) {
  public static final long NO_LIMIT = Long.MAX_VALUE;

  /// Asserts that both ends are accepted, and that their outer neighbors are not.
  public void check() {
    assertThat(constructor.apply(min)).isNotNull();
    assertThatIllegalArgumentException().isThrownBy(() -> constructor.apply(min - 1));
    if (max != NO_LIMIT) {
      assertThat(constructor.apply(max)).isNotNull();
      assertThatIllegalArgumentException().isThrownBy(() -> constructor.apply(max + 1));
    }
  }

  public static String text(long length) {
    return "a".repeat((int) length);
  }

  public static Bytes bytes(long length) {
    return Bytes.utf8(text(length));
  }

  @Override
  public String toString() {
    return name;
  }
}

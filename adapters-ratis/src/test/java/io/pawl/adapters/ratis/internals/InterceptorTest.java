// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.internals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.adapters.ratis.internals.Interceptor.Invocation;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class InterceptorTest {

  @Test
  void named_methods_go_to_their_handler_and_all_others_to_the_fallback() {
    CharSequence proxy = intercepting("length").wrap("abc");

    assertThat(proxy.length()).isEqualTo(42);
    assertThat(proxy.charAt(1)).isEqualTo('b');
  }

  @Test
  void exceptions_from_the_target_are_not_wrapped() {
    CharSequence proxy = intercepting("length").wrap("abc");

    assertThatThrownBy(() -> proxy.charAt(3)).isInstanceOf(IndexOutOfBoundsException.class);
  }

  @Test
  void a_missing_method_fails_construction() {
    assertThatIllegalStateException()
        .isThrownBy(() -> intercepting("size"))
        .withMessageContaining("named size in java.lang.CharSequence, but found []");
  }

  @Test
  void an_overloaded_method_fails_construction() {
    assertThatIllegalStateException()
        .isThrownBy(
            () ->
                new Interceptor<>(
                    Appendable.class, Map.of("append", Invocation::proceed), Invocation::proceed))
        .withMessageContainingAll("append(char)", "append(java.lang.CharSequence)");
  }

  private static Interceptor<CharSequence> intercepting(String name) {
    return new Interceptor<>(
        CharSequence.class, Map.of(name, invocation -> 42), Invocation::proceed);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ResourceStackTest {
  private final List<String> closed = new ArrayList<>();
  private final ResourceStack parts = new ResourceStack();

  @Test
  void parts_are_closed_in_reverse_order_and_once() {
    parts.add(part("first"));
    parts.add(part("second"));

    parts.close();
    parts.close();

    assertThat(closed).containsExactly("second", "first");
  }

  @Test
  void the_others_are_closed_even_if_one_fails_to_close() {
    IllegalStateException second = new IllegalStateException("second");
    IOException third = new IOException("third");
    parts.add(part("first"));
    parts.add(failing("second", second));
    parts.add(failing("third", third));

    assertThatThrownBy(parts::close).hasCause(third).hasSuppressedException(second);
    assertThat(closed).containsExactly("third", "second", "first");
  }

  @Test
  void the_first_failure_contains_the_failures_of_closing() {
    IllegalStateException closing = new IllegalStateException("closing");
    parts.add(part("first"));
    parts.add(failing("second", closing));
    IllegalArgumentException failure = new IllegalArgumentException("original");

    parts.closeAfter(failure);

    assertThat(failure).hasSuppressedException(closing);
    assertThat(closed).containsExactly("second", "first");
  }

  private AutoCloseable part(String name) {
    return () -> closed.add(name);
  }

  private AutoCloseable failing(String name, Exception failure) {
    return () -> {
      closed.add(name);
      throw failure;
    };
  }
}

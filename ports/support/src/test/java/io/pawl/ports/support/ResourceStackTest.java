// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class ResourceStackTest {
  private final List<String> closed = new ArrayList<>();
  private final ResourceStack resources = new ResourceStack();

  @Test
  void resources_are_closed_once_in_reverse_order() {
    resources.add(resource("first"));
    resources.add(resource("second"));

    resources.close();
    resources.close();

    assertThat(closed).containsExactly("second", "first");
  }

  @Test
  void remaining_resources_are_closed_after_one_fails() {
    IllegalStateException second = new IllegalStateException("second");
    IOException third = new IOException("third");
    resources.add(resource("first"));
    resources.add(failing("second", second));
    resources.add(failing("third", third));

    assertThatThrownBy(resources::close).hasCause(third).hasSuppressedException(second);
    assertThat(closed).containsExactly("third", "second", "first");
  }

  @Test
  void remaining_resources_are_closed_after_one_cannot_start_a_thread() {
    OutOfMemoryError noThread = new OutOfMemoryError("unable to create native thread");
    resources.add(resource("first"));
    resources.add(() -> {
      throw noThread;
    });

    assertThatThrownBy(resources::close).hasCause(noThread);
    assertThat(closed).containsExactly("first");
  }

  @Test
  void close_failures_are_added_to_the_original_failure_as_suppressed() {
    IllegalStateException closing = new IllegalStateException("closing");
    resources.add(resource("first"));
    resources.add(failing("second", closing));
    IllegalArgumentException failure = new IllegalArgumentException("original");

    resources.closeAfter(failure);

    assertThat(failure).hasSuppressedException(closing);
    assertThat(closed).containsExactly("second", "first");
  }

  @Test
  void a_constructor_keeps_its_resources_only_if_it_succeeds() {
    AutoCloseable kept = resource("kept");
    IllegalStateException failure = new IllegalStateException("constructor");
    Function<ResourceStack, Object> failing =
        stack -> {
          stack.add(resource("abandoned"));
          throw failure;
        };

    assertThat(ResourceStack.<AutoCloseable>ownedBy(stack -> stack.add(kept))).isSameAs(kept);
    assertThatThrownBy(() -> ResourceStack.ownedBy(failing)).isSameAs(failure);

    assertThat(closed).containsExactly("abandoned");
  }

  private AutoCloseable resource(String name) {
    return () -> closed.add(name);
  }

  private AutoCloseable failing(String name, Exception failure) {
    return () -> {
      closed.add(name);
      throw failure;
    };
  }
}

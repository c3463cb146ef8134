// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.reflect.Reflection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class InterpreterTest {

  /** The pipeline logs such an exception, and keeps its message from the client. */
  @Test
  void a_bug_in_an_effect_reaches_the_caller_as_it_was_thrown() {
    RuntimeException bug = new IllegalStateException("May quote a secret.");
    Platform broken =
        Reflection.newProxy(
            Platform.class,
            (proxy, method, arguments) -> {
              throw bug;
            });
    Lifecycle empty = Lifecycle.of(new Lifecycle.Settings("n1:7001", false, Duration.ZERO));
    Interpreter interpreter = new Interpreter(empty, broken);

    interpreter.accept(new Event.Initialize(Optional.empty(), List.of()));
    interpreter.step();

    assertThatThrownBy(interpreter::throwIfRefused).isSameAs(bug);
  }
}

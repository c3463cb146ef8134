// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.ratis.protocol.exceptions.AlreadyClosedException;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.thirdparty.com.google.common.collect.ImmutableList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The deserialization filter accepts the exceptions that members exchange, and nothing else. */
final class SerialFilterTest {

  @ParameterizedTest
  @MethodSource("exceptions")
  void exceptions_are_deserialized_with_their_cause_and_stack_trace(Throwable sent)
      throws IOException, ClassNotFoundException {
    Throwable received = (Throwable) received(sent);

    assertThat(received).hasSameClassAs(sent).hasMessage(sent.getMessage());
    assertThat(received.getStackTrace()).isEqualTo(sent.getStackTrace());
    assertThat(String.valueOf(received.getCause())).isEqualTo(String.valueOf(sent.getCause()));
  }

  static Stream<Throwable> exceptions() {
    IOException cause = new IOException("cause", new ConnectException("refused"));
    cause.addSuppressed(new TimeoutException("late"));
    return Stream.of(
        cause,
        new StateMachineException("refused", cause, false),
        new ServerNotReadyException("closed"),
        new AlreadyClosedException("closed", cause),
        new GroupMismatchException("wrong group"),
        new CompletionException(cause),
        new IllegalStateException("state", cause),
        new StackOverflowError());
  }

  @ParameterizedTest
  @MethodSource("others")
  void all_other_objects_are_rejected(Serializable sent) {
    assertThatThrownBy(() -> received(sent))
        .isInstanceOf(InvalidClassException.class)
        .hasMessageContaining("REJECTED");
  }

  static Stream<Serializable> others() {
    Throwable chain = new IOException("end");
    for (int n = 0; n < 200; n++) {
      chain = new IOException("link", chain);
    }
    return Stream.of(
        new Gadget(),
        new HashMap<>(Map.of("a", "b")),
        new ArrayList<>(List.of(new Gadget())),
        ImmutableList.of("a"),
        chain,
        new long[100_000]);
  }

  private static Object received(Object sent) throws IOException, ClassNotFoundException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(sent);
    }
    try (ObjectInputStream in =
        new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
      in.setObjectInputFilter(ObjectInputFilter.Config.createFilter(RatisEngine.SERIAL_FILTER));
      return in.readObject();
    }
  }

  private static final class Gadget implements Serializable {
    private static final long serialVersionUID = 1L;
  }
}

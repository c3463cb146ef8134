// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.net.ConnectException;
import java.nio.file.Path;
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
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The deserialization filter accepts the exceptions that members exchange, and nothing else. */
final class SerialFilterTest {
  @BeforeAll
  static void checkEngine() {
    new RatisEngine().check();
  }

  @ParameterizedTest
  @MethodSource("exceptions")
  void exceptions_are_deserialized_with_their_cause_and_stack_trace(Throwable sent) {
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
        .rootCause()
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

  @Test
  void the_application_can_still_deserialize_its_own_objects()
      throws IOException, ClassNotFoundException {
    try (var in =
        new ObjectInputStream(ProtoUtils.writeObject2ByteString(new Gadget()).newInput())) {
      assertThat(in.readObject()).isInstanceOf(Gadget.class);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"!com.example.Gadget", "java.**;!*", "!*"})
  void an_existing_filter_that_is_too_lax_or_too_strict_is_refused(String filter)
      throws IOException {
    assertThat(outputOfStartupWith(filter)).contains("LOG_UNSUPPORTED", RatisEngine.SERIAL_FILTER);
  }

  @Test
  void the_filter_that_the_error_advises_is_accepted() throws IOException {
    assertThat(outputOfStartupWith(RatisEngine.SERIAL_FILTER)).contains(Startup.SUCCESS);
  }

  private static String outputOfStartupWith(String filter) throws IOException {
    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                "-Djdk.serialFilter=" + filter,
                "-cp",
                System.getProperty("java.class.path"),
                Startup.class.getName())
            .redirectErrorStream(true)
            .start();
    return new String(jvm.getInputStream().readAllBytes(), UTF_8);
  }

  /** Runs in its own JVM, because a JVM's filter can be set only once. */
  static final class Startup {
    static final String SUCCESS = "The engine can run.";

    private Startup() {}

    public static void main(String[] args) {
      new RatisEngine().check();
      System.out.println(SUCCESS);
    }
  }

  private static Object received(Object sent) {
    return ProtoUtils.toObject(ProtoUtils.writeObject2ByteString(sent));
  }

  private static final class Gadget implements Serializable {
    private static final long serialVersionUID = 1L;
  }
}

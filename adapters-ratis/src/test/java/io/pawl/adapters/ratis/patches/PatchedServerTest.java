// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.common.reflect.Reflection;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/// Only Raft RPCs addressed to this member reach the server.
final class PatchedServerTest {
  private static final Set<String> ALLOWED =
      Set.of(
          "getId",
          "getProperties",
          "appendEntriesAsync",
          "requestVote",
          "installSnapshot",
          "startLeaderElection");

  /// Enumerates the interface, so it also covers methods that future versions of Ratis add.
  @ParameterizedTest(name = "{0}")
  @MethodSource("methods")
  void methods_outside_the_allowlist_are_rejected(String name, Method method) {
    RaftServer server =
        Reflection.newProxy(
            RaftServer.class,
            (proxy, reached, arguments) -> {
              throw new AssertionError(reached);
            });
    RaftServer patched = new PatchedServer(server).proxy();

    assertThatThrownBy(
            () -> {
              Object result = method.invoke(patched, new Object[method.getParameterCount()]);
              ((CompletableFuture<?>) result).get();
            })
        .rootCause()
        .isInstanceOf(IOException.class)
        .hasMessageContaining(name);
  }

  @Test
  void a_rejected_method_is_logged_without_its_repeats() {
    RaftServer patched =
        new PatchedServer(Reflection.newProxy(RaftServer.class, (proxy, method, arguments) -> null))
            .proxy();
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    Logger logger = (Logger) LoggerFactory.getLogger(PatchedServer.class);
    logger.addAppender(log);

    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(patched::start).isInstanceOf(IOException.class);
    }

    logger.detachAppender(log);
    assertThat(log.list)
        .filteredOn(event -> event.getThreadName().equals(Thread.currentThread().getName()))
        .singleElement()
        .asString()
        .contains("WARN", "Refused the call start");
  }

  /// A new node at the same address knows nothing of the previous member's votes or log.
  @Test
  void requests_for_a_previous_member_at_this_address_are_rejected() {
    RaftServer server =
        Reflection.newProxy(
            RaftServer.class,
            (proxy, reached, arguments) -> {
              if (reached.getName().equals("getId")) {
                return RaftPeerId.valueOf("n1-2");
              }
              throw new AssertionError(reached);
            });
    RaftRpcRequestProto misaddressed =
        RaftRpcRequestProto.newBuilder().setReplyId(ByteString.copyFromUtf8("n1-1")).build();

    assertThatThrownBy(() ->
            new PatchedServer(server)
                .proxy()
                .requestVote(
                    RequestVoteRequestProto.newBuilder().setServerRequest(misaddressed).build()))
        .isInstanceOf(IOException.class)
        .hasMessage("Request for member n1-1 reached member n1-2.");
    assertThatThrownBy(() ->
            new PatchedServer(server)
                .proxy()
                .appendEntriesAsync(
                    AppendEntriesRequestProto.newBuilder().setServerRequest(misaddressed).build()))
        .hasMessage("Request for member n1-1 reached member n1-2.");
  }

  static Stream<Arguments> methods() {
    return Stream.of(RaftServer.class.getMethods())
        .filter(method -> !Modifier.isStatic(method.getModifiers()))
        .filter(method -> !ALLOWED.contains(method.getName()))
        .map(method -> Arguments.of(method.getName(), method));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.reflection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.adapters.ratis.patches.reflection.Interceptor.Invocation;
import java.io.IOException;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.Test;

final class InterceptorTest {
  private final IOException failure = new IOException();
  private final LogEntryProto entry =
      LogEntryProto.newBuilder()
          .setStateMachineLogEntry(StateMachineLogEntryProto.getDefaultInstance())
          .build();
  private final BaseStateMachine failing =
      new BaseStateMachine() {
        @Override
        public TransactionContext cancelTransaction(TransactionContext transaction)
            throws IOException {
          throw failure;
        }
      };
  private final TransactionContext proxy =
      Interceptor.wrap(
          TransactionContext.class,
          TransactionContext.newBuilder().setStateMachine(failing).setLogEntry(entry).build(),
          Map.of(
              RatisMethod.INIT_LOG_ENTRY, call -> LogEntryProto.newBuilder().setTerm(42).build()),
          Invocation::proceed);

  @Test
  void a_method_goes_to_its_handler_or_else_to_the_fallback() {
    assertThat(proxy.initLogEntry(1, 1).getTerm()).isEqualTo(42);
    assertThat(proxy.getLogEntry()).isSameAs(entry);
  }

  @Test
  void exceptions_from_the_target_are_not_wrapped() {
    assertThatThrownBy(proxy::cancelTransaction).isSameAs(failure);
  }
}

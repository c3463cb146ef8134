// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import static java.util.Objects.requireNonNull;

import io.pawl.adapters.ratis.patched.Interceptor;
import io.pawl.adapters.ratis.patched.Interceptor.Handler;
import io.pawl.adapters.ratis.patched.Interceptor.Invocation;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

/**
 * Seals an entry at the moment the leader appends it, which is when its term and index are first
 * known.
 *
 * <p>{@link SealedLog} installs this hook as the state machine of each transaction. Ratis calls
 * {@link #preAppendTransaction} on it, calls {@code initLogEntry} on the result, and appends the
 * entry that this returns. The original transaction keeps the plaintext for the leader to apply.
 *
 * <p>Any other route from a transaction to the log would write plaintext, and the application may
 * bring its own version of Ratis. The hook therefore fails closed: the constructor rejects any
 * change to Ratis' transaction API, and the transaction that it hands to the log supports nothing
 * but {@code initLogEntry}.
 */
final class AppendHook extends BaseStateMachine {
  private static final Set<String> TRANSACTION_METHODS =
      Set.of(
          "Builder newBuilder()",
          "RaftPeerRole getServerRole()",
          "RaftClientRequest getClientRequest()",
          "StateMachineLogEntryProto getStateMachineLogEntry()",
          "Exception getException()",
          "TransactionContext setException(Exception)",
          "Object getStateMachineContext()",
          "TransactionContext setStateMachineContext(Object)",
          "LogEntryProto initLogEntry(long, long)",
          "LogEntryProto getLogEntry()",
          "boolean shouldCommit()",
          "TransactionContext setShouldCommit(boolean)",
          "TransactionContext preAppendTransaction()",
          "TransactionContext cancelTransaction()");

  /** The methods of a state machine that take or return a transaction. */
  private static final Set<String> STATE_MACHINE_METHODS =
      Set.of(
          "TransactionContext startTransaction(RaftClientRequest)",
          "TransactionContext startTransaction(LogEntryProto, RaftPeerRole)",
          "TransactionContext preAppendTransaction(TransactionContext)",
          "TransactionContext cancelTransaction(TransactionContext)",
          "TransactionContext applyTransactionSerial(TransactionContext)",
          "CompletableFuture applyTransaction(TransactionContext)");

  private final StateMachine application;
  private final Interceptor<TransactionContext> sealing;

  AppendHook(StateMachine application, UnaryOperator<LogEntryProto> seal) {
    Interceptor.requireMethods(TransactionContext.class, method -> true, TRANSACTION_METHODS);
    Interceptor.requireMethods(
        StateMachine.class,
        method -> method.toGenericString().contains(TransactionContext.class.getName()),
        STATE_MACHINE_METHODS);
    Handler initLogEntry =
        invocation -> seal.apply((LogEntryProto) requireNonNull(invocation.proceed()));
    this.application = application;
    this.sealing =
        new Interceptor<>(
            TransactionContext.class, Map.of("initLogEntry", initLogEntry), AppendHook::reject);
  }

  private static Object reject(Invocation invocation) {
    throw new UnsupportedOperationException(
        "Ratis called %s during an append, which could expose plaintext."
                .formatted(invocation.method().getName())
            + " Use the Ratis version that Pawl was built with.");
  }

  @Override
  public TransactionContext preAppendTransaction(TransactionContext transaction)
      throws IOException {
    return sealing.wrap(application.preAppendTransaction(transaction));
  }

  @Override
  public TransactionContext cancelTransaction(TransactionContext transaction) throws IOException {
    return application.cancelTransaction(transaction);
  }
}

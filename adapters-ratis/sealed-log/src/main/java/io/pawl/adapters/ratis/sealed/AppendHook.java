// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import static com.google.common.base.Preconditions.checkState;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import com.google.common.collect.Sets;
import com.google.common.reflect.Reflection;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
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

  private static final String REMEDY = "Use the Ratis version that Pawl was built with.";

  private final StateMachine application;
  private final UnaryOperator<LogEntryProto> seal;

  AppendHook(StateMachine application, UnaryOperator<LogEntryProto> seal) {
    requireMethods(TransactionContext.class, TRANSACTION_METHODS);
    requireMethods(StateMachine.class, STATE_MACHINE_METHODS);
    this.application = application;
    this.seal = seal;
  }

  /** Checks all methods of a type that belong to, take or return a transaction. */
  private static void requireMethods(Class<?> type, Set<String> expected) {
    Set<String> found =
        Stream.of(type.getMethods())
            .filter(method -> method.toGenericString().contains(TransactionContext.class.getName()))
            .map(AppendHook::signature)
            .collect(toSet());
    checkState(
        found.equals(expected),
        "%s has changed. Missing methods: %s. Unknown methods: %s. %s",
        type.getName(),
        Sets.difference(expected, found),
        Sets.difference(found, expected),
        REMEDY);
  }

  private static String signature(Method method) {
    String parameters =
        Stream.of(method.getParameterTypes()).map(Class::getSimpleName).collect(joining(", "));
    return "%s %s(%s)"
        .formatted(method.getReturnType().getSimpleName(), method.getName(), parameters);
  }

  @Override
  public TransactionContext preAppendTransaction(TransactionContext transaction)
      throws IOException {
    TransactionContext plaintext = application.preAppendTransaction(transaction);
    return Reflection.newProxy(
        TransactionContext.class,
        (proxy, method, arguments) -> {
          checkState(
              method.getName().equals("initLogEntry"),
              "Ratis called %s during an append, which could expose plaintext. %s",
              method.getName(),
              REMEDY);
          return seal.apply(plaintext.initLogEntry((long) arguments[0], (long) arguments[1]));
        });
  }

  @Override
  public TransactionContext cancelTransaction(TransactionContext transaction) throws IOException {
    return application.cancelTransaction(transaction);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.log;

import static java.util.Objects.requireNonNull;

import io.pawl.adapters.ratis.patches.reflection.Interceptor;
import io.pawl.adapters.ratis.patches.reflection.Interceptor.Handler;
import io.pawl.adapters.ratis.patches.reflection.Interceptor.Invocation;
import io.pawl.adapters.ratis.patches.reflection.RatisMethod;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.statemachine.TransactionContext;

/// Lets the state machine replace an entry once its term and index are known, in order to add its
/// MAC. Ratis assigns them after its last call to the state machine, by calling `initLogEntry` on
/// the transaction.
public final class MissingAppendHookPatch {
  private MissingAppendHookPatch() {}

  /// Returns a transaction that yields only the replaced entry. It fails every other call, so that
  /// the original entry cannot reach the log.
  public static TransactionContext wrap(
      TransactionContext transaction, UnaryOperator<LogEntryProto> replace) {
    Handler initLogEntry = call -> replace.apply((LogEntryProto) requireNonNull(call.proceed()));
    Map<RatisMethod, Handler> allowed = Map.of(RatisMethod.INIT_LOG_ENTRY, initLogEntry);
    return Interceptor.wrap(
        TransactionContext.class, transaction, allowed, MissingAppendHookPatch::reject);
  }

  private static Object reject(Invocation call) {
    throw new IllegalStateException(
        "Ratis called %s during an append, which could store an entry without its MAC."
            .formatted(call.methodName()));
  }
}

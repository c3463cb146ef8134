// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.replica.call.CallMode;
import io.pawl.core.internal.replica.call.Calls;
import io.pawl.core.internal.replica.transaction.Run;
import io.pawl.domain.fault.Fault;
import java.time.Duration;

/**
 * The transactions, the reads and the key management of a {@link Database}, for a caller that
 * waits. Thread-safe.
 *
 * <pre>{@code
 * void withdraw(String account, long amount) throws InsufficientFunds {
 *   database.blocking().run(tx -> {
 *     long balance = tx.get(BALANCES, account).orElse(0L);
 *     if (balance < amount) {
 *       throw new InsufficientFunds();
 *     }
 *     tx.put(BALANCES, account, balance - amount);
 *   });
 * }
 * }</pre>
 *
 * <p>The function runs on the calling thread, so it sees that thread's variables, and its exception
 * reaches the caller unwrapped and with the caller's stack. Any other failure is a {@link Fault}. A
 * call ignores interrupts, but keeps the thread's flag set. If the function is still running at the
 * deadline, the call fails once it returns.
 *
 * <p>Java infers one type for the function's checked exceptions. If it throws several, give them a
 * common supertype, or the caller must handle {@code Exception}.
 *
 * <p>The timeout applies to transactions and reads. The calls for keys take as long as those of
 * {@link Keys} do.
 */
public final class BlockingDatabase {
  private final Calls calls;
  private final Keys keys;
  private final Duration timeout;

  /**
   * A function that may throw one type of checked exception.
   *
   * @param <S> a {@link Transaction} or a {@link View}
   */
  @FunctionalInterface
  public interface Function<S extends View, T, X extends Exception> {
    T apply(S rows) throws X;
  }

  /** Like a {@link Function} of a transaction, without a result. */
  @FunctionalInterface
  public interface Action<X extends Exception> {
    void run(Transaction tx) throws X;
  }

  BlockingDatabase(Calls calls, Keys keys, Duration timeout) {
    this.calls = calls;
    this.keys = keys;
    this.timeout = requireNonNull(timeout);
  }

  /** Like {@link Database#transact(Transaction.Function)}, but waits for the result. */
  public <T, X extends Exception> T transact(Function<Transaction, T, X> function) throws X {
    requireNonNull(function);
    return this.<T, X>call(CallMode.TRANSACT, run -> function.apply(new TypedTransaction(run)));
  }

  /** Like {@link #transact}, for a function without a result. */
  @SuppressWarnings("NullAway") // Null is the only value of Void.
  public <X extends Exception> void run(Action<X> action) throws X {
    var _ =
        this.<Void, X>transact(tx -> {
          action.run(tx);
          return null;
        });
  }

  /** Like {@link Database#read(View.Query)}, but waits for the result. */
  public <T, X extends Exception> T read(Function<View, T, X> function) throws X {
    requireNonNull(function);
    return this.<T, X>call(CallMode.READ, run -> function.apply(new TypedView(run)));
  }

  /**
   * Like {@link Database#readStale(View.Query)}, but waits for the result, <b>which may be
   * stale.</b>
   */
  public <T, X extends Exception> T readStale(Function<View, T, X> function) throws X {
    requireNonNull(function);
    return this.<T, X>call(CallMode.READ_STALE, run -> function.apply(new TypedView(run)));
  }

  /** Like {@link Keys#active}, but waits for the result. */
  public long activeKey(DataKey.Purpose purpose) {
    return calls.await(() -> keys.active(purpose));
  }

  /** Like {@link Keys#rotate}, but waits for the new key's id. */
  @CanIgnoreReturnValue
  public long rotate(DataKey.Purpose purpose) {
    return calls.await(() -> keys.rotate(purpose));
  }

  /** Like {@link Keys#retire}, but waits until the key is in no member's files. */
  public void retire(long id) {
    var _ = calls.await(() -> keys.retire(id));
  }

  /** Like {@link Keys#rekey()}, but waits until every member has erased its files. */
  public void rekey() {
    var _ = calls.await(keys::rekey);
  }

  @SuppressWarnings("unchecked") // A checked exception can only be the function's.
  private <T, X extends Exception> T call(CallMode mode, Run.Function<T> function) throws X {
    try {
      return calls.runAndWait(mode, timeout, function);
    } catch (Exception e) {
      throw (X) e;
    }
  }
}

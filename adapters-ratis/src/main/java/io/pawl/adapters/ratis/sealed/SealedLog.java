// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;


import com.google.common.base.Suppliers;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.Envelopes;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypts the log of a Ratis application. The application proposes and applies the same bytes as
 * before, and every member stores them sealed. Two overrides in its state machine are enough:
 *
 * <pre>{@code
 * private final SealedLog log = SealedLog.of(this, vault, SealedLog.Mode.SEALING);
 *
 * public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
 *   return log.sealing(super.startTransaction(request));
 * }
 *
 * public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
 *   return super.applyTransaction(log.opened(transaction));
 * }
 * }</pre>
 *
 * <p><b>Sealing.</b> The leader seals an entry when it appends it, and the followers store the same
 * bytes. The envelope is bound to the group, the term, the index and the client's call. So an entry
 * that was changed, moved or copied does not open.
 *
 * <p><b>Refusals.</b> A leader that refuses a write appends nothing.
 *
 * <ul>
 *   <li>{@code LOG_NOT_READY}: it has no session yet. It answers with Ratis' {@code
 *       LeaderNotReadyException}, after which clients retry. After five seconds of this it steps
 *       down, because another member may have a session.
 *   <li>{@code LOG_ENTRY_TOO_LARGE}, {@code LOG_ENTRY_UNSUPPORTED}: the client gets a {@code
 *       StateMachineException}, and does not retry.
 * </ul>
 *
 * <p><b>Halts.</b> If an entry does not open, {@link #opened} throws. Ratis then closes the group
 * on this member before the entry, and the process goes on: watch {@code
 * division.getInfo().isAlive()}. The reasons are {@code LOG_ENTRY_ALTERED}, {@code
 * LOG_ENTRY_PLAIN}, {@code KEY_UNKNOWN} and {@code KEK_MISMATCH}. If only the Pawl cluster or the
 * KEK does not answer, the member waits before the entry.
 *
 * <p><b>Limits.</b> Snapshots stay as the application writes them. Entries are still sealed in
 * {@code startTransaction(LogEntryProto, RaftPeerRole)} and {@code applyTransactionSerial}. Close
 * the server before the vault. Thread-safe; each state machine needs its own.
 */
public final class SealedLog {

  /**
   * What this member does with entries. To introduce sealing in a running cluster, restart the
   * members one by one in the first mode, then in the second, then in the third.
   */
  public enum Mode {
    /**
     * Opens sealed entries, and appends plain ones. Until all members run in this mode, none may
     * seal: a member without the two overrides would apply an envelope as data.
     */
    OPENING,

    /** Seals what it appends, and still applies plain entries. */
    SEALING,

    /**
     * As {@link #SEALING}, and halts before any plain entry. Start with it when all members seal,
     * and their logs have no plain entries left.
     */
    REQUIRING
  }

  private static final Logger LOG = LoggerFactory.getLogger(SealedLog.class);

  /** These errors go away without a restart. */
  private static final Set<Sentinel> PASSING =
      EnumSet.of(
          Sentinel.NO_LEADER,
          Sentinel.OVERLOADED,
          Sentinel.OUTCOME_UNKNOWN,
          Sentinel.KEK_UNAVAILABLE);

  private static final Set<Sentinel> ALTERED =
      EnumSet.of(
          Sentinel.INTEGRITY,
          Sentinel.ENVELOPE_SHORT,
          Sentinel.ENVELOPE_VERSION_UNKNOWN,
          Sentinel.ENVELOPE_FLAG_UNKNOWN);

  private static final Duration PAUSE = Duration.ofMillis(100);

  private final BaseStateMachine application;
  private final Envelopes keys;
  private final Mode mode;
  private final Supplier<LogMember> member;
  private final AppendHook appendHook;

  private SealedLog(BaseStateMachine application, Envelopes keys, Mode mode) {
    this.application = application;
    this.keys = keys;
    this.mode = mode;
    this.member = Suppliers.memoize(() -> LogMember.of(application));
    this.appendHook = new AppendHook(application, this::seal);
  }

  /**
   * Returns the log of a state machine.
   *
   * @param application the state machine with the two overrides
   * @param vault opened with {@code LogVault.open()}; several logs can share it
   * @throws IllegalStateException if this version of Ratis has a different transaction API, through
   *     which plaintext could reach the log
   */
  public static SealedLog of(BaseStateMachine application, Envelopes vault, Mode mode) {
    return new SealedLog(application, vault, mode);
  }

  /**
   * Makes the leader seal the entry of a transaction, or refuses it. For {@code
   * startTransaction(RaftClientRequest)}.
   */
  public TransactionContext sealing(TransactionContext transaction) {
    if (mode == Mode.OPENING || transaction.getException() != null) {
      return transaction;
    }
    StateMachineLogEntryProto entry = transaction.getStateMachineLogEntry();
    if (SealedEntry.hasDataElsewhere(entry)) {
      return transaction.setException(new Fault(Sentinel.LOG_ENTRY_UNSUPPORTED, ""));
    }
    int length = entry.getSerializedSize() + SealedEntry.OVERHEAD_MAX;
    if (length > member.get().entryLengthMax()) {
      return transaction.setException(
          new Fault(
              Sentinel.LOG_ENTRY_TOO_LARGE,
              "It has up to %d bytes, of %d.".formatted(length, member.get().entryLengthMax())));
    }
    if (!keys.canSeal()) {
      member.get().answerNotReady(transaction.getClientRequest());
      return transaction.setException(new Fault(Sentinel.LOG_NOT_READY, ""));
    }
    return TransactionContext.newBuilder()
        .setStateMachine(appendHook)
        .setClientRequest(transaction.getClientRequest())
        .setStateMachineLogEntry(entry)
        .setStateMachineContext(transaction.getStateMachineContext())
        .build();
  }

  /**
   * Returns the transaction with the entry as the application proposed it. For {@code
   * applyTransaction}.
   *
   * @throws Fault the entry cannot be applied, and this member halts before it
   */
  public TransactionContext opened(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    if (SealedEntry.isSealed(entry)) {
      LogEntryProto opened = open(entry);
      member.get().meters().opened(SealedEntry.key(entry));
      return TransactionContext.newBuilder()
          .setServerRole(transaction.getServerRole())
          .setStateMachine(application)
          .setLogEntry(opened)
          .build()
          .setStateMachineContext(transaction.getStateMachineContext());
    }
    // A leader applies its own entries from memory, as they were before it sealed them.
    boolean isSealedInTheLog = mode != Mode.OPENING && transaction.getClientRequest() != null;
    if (!isSealedInTheLog) {
      if (mode == Mode.REQUIRING) {
        throw halted(Sentinel.LOG_ENTRY_PLAIN, entry);
      }
      member.get().meters().plain();
    }
    return transaction;
  }

  private LogEntryProto seal(LogEntryProto plain) {
    LogEntryProto sealed = SealedEntry.seal(plain, member.get().group(), keys);
    member.get().meters().sealed(SealedEntry.key(sealed));
    return sealed;
  }

  private LogEntryProto open(LogEntryProto entry) {
    while (true) {
      try {
        return SealedEntry.open(entry, member.get().group(), keys);
      } catch (Fault fault) {
        if (ALTERED.contains(fault.sentinel())) {
          throw halted(Sentinel.LOG_ENTRY_ALTERED, entry);
        }
        if (!PASSING.contains(fault.sentinel()) || member.get().isClosing()) {
          throw fault;
        }
        LOG.warn(
            "{} waits for the key of entry {}.", member.get(), TermIndex.valueOf(entry), fault);
        Uninterruptibles.sleepUninterruptibly(PAUSE);
      }
    }
  }

  private Fault halted(Sentinel why, LogEntryProto entry) {
    return new Fault(
        why, "%s halts before entry %s.".formatted(member.get(), TermIndex.valueOf(entry)));
  }
}

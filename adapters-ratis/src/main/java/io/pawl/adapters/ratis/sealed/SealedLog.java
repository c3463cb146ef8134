// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import com.google.common.base.Suppliers;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.EnvelopeCipher;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypts the log of a Ratis application. The application still proposes and applies plaintext,
 * while every member stores ciphertext. It takes two overrides in the state machine:
 *
 * <pre>{@code
 * private final SealedLog log = SealedLog.of(this, cipher, SealedLog.Mode.SEALING);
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
 * <p><b>Encryption.</b> The leader encrypts an entry as it appends it, and followers store the same
 * ciphertext. The group, term, index, client ID and call ID are authenticated as associated data,
 * so a modified, moved or copied entry fails to decrypt.
 *
 * <p><b>Rejected writes.</b> A rejected write is never appended.
 *
 * <ul>
 *   <li>{@code LOG_NOT_READY}: the leader has no writer session yet. The client receives Ratis'
 *       {@code LeaderNotReadyException} and retries. After five seconds of this the leader steps
 *       down, because another member may have a session.
 *   <li>{@code LOG_ENTRY_TOO_LARGE}, {@code LOG_ENTRY_UNSUPPORTED}: the client receives a {@code
 *       StateMachineException} and does not retry.
 * </ul>
 *
 * <p><b>Halting.</b> If an entry cannot be decrypted, {@link #opened} throws {@code
 * LOG_ENTRY_ALTERED}, {@code LOG_ENTRY_PLAIN} or {@code KEY_UNKNOWN}. Ratis then closes the group
 * on this member without applying the entry. The process keeps running, so monitor {@code
 * division.getInfo().isAlive()}. If the Pawl cluster is unavailable, or the KEK cannot unwrap the
 * key, the member logs the reason and waits before the entry instead.
 *
 * <p><b>Limitations.</b> Snapshots are not encrypted. {@code startTransaction(LogEntryProto,
 * RaftPeerRole)} and {@code applyTransactionSerial} see ciphertext. Close the server before the
 * cipher.
 *
 * <p>This class is thread-safe. Each state machine needs its own instance.
 */
public final class SealedLog {

  /**
   * The stages of a rollout. To enable encryption in a running cluster, do a rolling restart into
   * each mode in turn.
   */
  public enum Mode {
    /**
     * Decrypts encrypted entries, but appends plaintext. All members must reach this mode before
     * any of them encrypts, because a member without the overrides would apply ciphertext as data.
     */
    OPENING,

    /** Encrypts new entries, and still applies plaintext ones. */
    SEALING,

    /**
     * Like {@link #SEALING}, but halts at any plaintext entry. Use it once all members encrypt and
     * their logs have no plaintext entries left.
     */
    REQUIRING
  }

  private static final Logger LOG = LoggerFactory.getLogger(SealedLog.class);

  /** Errors that say nothing about the entry. The member keeps voting while it waits. */
  private static final Set<Sentinel> TRANSIENT_ERRORS =
      EnumSet.of(
          Sentinel.NO_LEADER,
          Sentinel.OVERLOADED,
          Sentinel.OUTCOME_UNKNOWN,
          Sentinel.KEK_UNAVAILABLE,
          Sentinel.KEK_MISMATCH);

  private static final Duration RETRY_DELAY = Duration.ofMillis(100);
  private static final int ATTEMPTS_PER_WARNING = 100;

  private final BaseStateMachine application;
  private final EnvelopeCipher cipher;
  private final Mode mode;
  private final Supplier<LogMember> member;
  private final AppendHook appendHook;

  private SealedLog(BaseStateMachine application, EnvelopeCipher cipher, Mode mode) {
    this.application = application;
    this.cipher = cipher;
    this.mode = mode;
    this.member = Suppliers.memoize(() -> LogMember.of(application));
    this.appendHook = new AppendHook(application, entry -> seal(entry, cipher::seal));
  }

  /**
   * Creates the encryption layer for a state machine.
   *
   * @param application the state machine that contains the two overrides
   * @param cipher encrypts and decrypts the entries; may be shared between logs
   * @throws IllegalStateException if this version of Ratis has a different transaction API, through
   *     which plaintext could reach the log
   */
  public static SealedLog of(BaseStateMachine application, EnvelopeCipher cipher, Mode mode) {
    return new SealedLog(application, cipher, mode);
  }

  /**
   * Returns a transaction whose entry is encrypted on append, or one that carries the reason for
   * rejecting the write. Call this from {@code startTransaction(RaftClientRequest)}.
   */
  public TransactionContext sealing(TransactionContext transaction) {
    if (mode == Mode.OPENING || transaction.getException() != null) {
      return transaction;
    }
    StateMachineLogEntryProto entry = transaction.getStateMachineLogEntry();
    if (SealedEntry.hasExternalData(entry)) {
      return transaction.setException(new Fault(Sentinel.LOG_ENTRY_UNSUPPORTED, ""));
    }
    int length = entry.getSerializedSize() + SealedEntry.MAX_OVERHEAD;
    if (length > member.get().maxEntrySize()) {
      return transaction.setException(
          new Fault(
              Sentinel.LOG_ENTRY_TOO_LARGE,
              "The encrypted entry needs up to %d bytes, but the limit is %d."
                  .formatted(length, member.get().maxEntrySize())));
    }
    if (!cipher.canSeal()) {
      member.get().replyNotReady(transaction.getClientRequest());
      return transaction.setException(new Fault(Sentinel.LOG_NOT_READY, ""));
    }
    return withHook(transaction, appendHook);
  }

  /**
   * Returns a transaction whose entry is authenticated but not encrypted, which needs no writer
   * session. Only a log that contains its own writer registry has a use for this.
   *
   * @param mac takes the entry's data and its context, and returns what to store. The cipher must
   *     be able to open that
   */
  public TransactionContext authenticating(
      TransactionContext transaction, BinaryOperator<byte[]> mac) {
    return withHook(transaction, new AppendHook(application, entry -> seal(entry, mac)));
  }

  private static TransactionContext withHook(TransactionContext transaction, AppendHook hook) {
    return TransactionContext.newBuilder()
        .setStateMachine(hook)
        .setClientRequest(transaction.getClientRequest())
        .setStateMachineLogEntry(transaction.getStateMachineLogEntry())
        .setStateMachineContext(transaction.getStateMachineContext())
        .build();
  }

  /**
   * Returns the transaction with its entry decrypted. Call this from {@code applyTransaction}.
   *
   * @throws Fault if the entry cannot be applied, which halts this member
   */
  public TransactionContext opened(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    if (SealedEntry.isSealed(entry)) {
      LogEntryProto opened = open(entry);
      SealedEntry.key(entry).ifPresent(key -> member.get().meters().opened(key.value()));
      return TransactionContext.newBuilder()
          .setServerRole(transaction.getServerRole())
          .setStateMachine(application)
          .setLogEntry(opened)
          .build()
          .setStateMachineContext(transaction.getStateMachineContext());
    }
    // The leader applies its own entries from memory, where they are still plaintext.
    boolean isSealedOnDisk = mode != Mode.OPENING && transaction.getClientRequest() != null;
    if (!isSealedOnDisk) {
      if (mode == Mode.REQUIRING) {
        throw haltFault(Sentinel.LOG_ENTRY_PLAIN, entry);
      }
      member.get().meters().plain();
    }
    return transaction;
  }

  private LogEntryProto seal(LogEntryProto plaintext, BinaryOperator<byte[]> seal) {
    LogEntryProto sealed = SealedEntry.seal(plaintext, member.get().group(), seal);
    SealedEntry.key(sealed).ifPresent(key -> member.get().meters().sealed(key.value()));
    return sealed;
  }

  private LogEntryProto open(LogEntryProto entry) {
    for (long attempt = 0; ; attempt++) {
      try {
        return SealedEntry.open(entry, member.get().group(), cipher);
      } catch (Fault fault) {
        if (SealedEntry.isAltered(fault)) {
          throw haltFault(Sentinel.LOG_ENTRY_ALTERED, entry);
        }
        if (!TRANSIENT_ERRORS.contains(fault.sentinel()) || member.get().isClosing()) {
          throw fault;
        }
        if (attempt % ATTEMPTS_PER_WARNING == 0) {
          LOG.warn(
              "{} is waiting for the key of entry {}. {}",
              member.get(),
              TermIndex.valueOf(entry),
              fault.getMessage());
        }
        Uninterruptibles.sleepUninterruptibly(RETRY_DELAY);
      }
    }
  }

  private Fault haltFault(Sentinel sentinel, LogEntryProto entry) {
    return new Fault(
        sentinel,
        "%s halted without applying entry %s.".formatted(member.get(), TermIndex.valueOf(entry)));
  }
}

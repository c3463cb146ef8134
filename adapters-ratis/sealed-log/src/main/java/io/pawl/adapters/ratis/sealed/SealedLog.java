// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import com.google.common.base.Suppliers;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.domain.fault.ExitClass;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.EnvelopeCipher;
import java.time.Duration;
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
 * <p><b>Rejected writes.</b> A write that cannot be encrypted is never appended. The client
 * receives a {@code StateMachineException} with {@code LOG_ENTRY_TOO_LARGE} or {@code
 * LOG_ENTRY_UNSUPPORTED}.
 *
 * <p><b>Halting.</b> If an entry is not authentic, {@link #opened} throws {@code LOG_ENTRY_ALTERED}
 * or {@code LOG_ENTRY_PLAIN}. Ratis then closes the group on this member without applying the
 * entry. The process keeps running, so monitor {@code division.getInfo().isAlive()}. If the KEK is
 * unavailable or cannot unwrap the entry's key, the member logs the reason and waits instead.
 *
 * <p><b>Limitations.</b> Snapshots need {@link SealedSnapshots}. {@code
 * startTransaction(LogEntryProto, RaftPeerRole)} and {@code applyTransactionSerial} see ciphertext.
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
     * Reads ciphertext, but still writes plaintext. All members must reach this mode before any of
     * them encrypts, because a member without the overrides would apply ciphertext as data.
     */
    OPENING,

    /** Writes ciphertext, and still reads plaintext. */
    SEALING,

    /**
     * Writes ciphertext, and rejects plaintext. Use it once all members encrypt and have no
     * plaintext entries or snapshots left.
     */
    REQUIRING
  }

  private static final Logger LOG = LoggerFactory.getLogger(SealedLog.class);

  /** The most that the marker, and the fields that Ratis sets later, add to an entry. */
  private static final int MAX_FRAMING_BYTES = 64;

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
    this.appendHook = hookFor(cipher::seal);
  }

  /**
   * Creates the encryption layer for a state machine.
   *
   * @param application the state machine that contains the two overrides
   * @param cipher encrypts and decrypts the entries: a {@link KekCipher}, except in Pawl itself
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
    int length = entry.getSerializedSize() + cipher.overhead() + MAX_FRAMING_BYTES;
    if (length > member.get().maxEntrySize()) {
      return transaction.setException(
          new Fault(
              Sentinel.LOG_ENTRY_TOO_LARGE,
              "The encrypted entry needs up to %d bytes, but the limit is %d."
                  .formatted(length, member.get().maxEntrySize())));
    }
    return withHook(transaction, appendHook);
  }

  /**
   * Returns a transaction whose entry is protected by the given function instead of the cipher, in
   * any mode. This is for entries that the cipher itself depends on.
   *
   * @param seal takes the entry's data and its context, and returns what to store. The cipher must
   *     be able to open that
   */
  public TransactionContext sealingWith(
      TransactionContext transaction, BinaryOperator<byte[]> seal) {
    return withHook(transaction, hookFor(seal));
  }

  private AppendHook hookFor(BinaryOperator<byte[]> seal) {
    return new AppendHook(
        application, entry -> SealedEntry.seal(entry, application.getGroupId(), seal));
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
      return TransactionContext.newBuilder()
          .setServerRole(transaction.getServerRole())
          .setStateMachine(application)
          .setLogEntry(open(entry))
          .build()
          .setStateMachineContext(transaction.getStateMachineContext());
    }
    // The leader applies its own entries from memory, where they are still plaintext.
    boolean isSealedOnDisk = mode != Mode.OPENING && transaction.getClientRequest() != null;
    if (!isSealedOnDisk) {
      if (mode == Mode.REQUIRING) {
        throw haltFault(Sentinel.LOG_ENTRY_PLAIN, entry);
      }
      member.get().countPlaintextEntry();
    }
    return transaction;
  }

  private LogEntryProto open(LogEntryProto entry) {
    for (long attempt = 0; ; attempt++) {
      try {
        return SealedEntry.open(entry, application.getGroupId(), cipher);
      } catch (Fault fault) {
        if (SealedEntry.isAltered(fault)) {
          throw haltFault(Sentinel.LOG_ENTRY_ALTERED, entry);
        }
        // A failure of the KEK says nothing about the entry. The member keeps voting meanwhile.
        if (fault.sentinel().exitClass() != ExitClass.KEK || member.get().isClosing()) {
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

// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.authentication;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.LogError;
import io.pawl.ports.log.LogCipher;
import java.time.Duration;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adds an [EntryMac] to entries as the leader appends them, and verifies it as a running member
/// applies them. Followers store the leader's bytes. Thread-safe.
public final class AuthenticatedLog {
  private static final Logger LOG = LoggerFactory.getLogger(AuthenticatedLog.class);
  private static final Duration RETRY_DELAY = Duration.ofMillis(100);
  private static final int ATTEMPTS_PER_WARNING = 100;

  private final RaftGroupId group;
  private final LogCipher cipher;
  private final BooleanSupplier isClosing;

  /// @param isClosing whether the member is shutting down, which ends any wait for a key
  public AuthenticatedLog(RaftGroupId group, LogCipher cipher, BooleanSupplier isClosing) {
    this.group = group;
    this.cipher = cipher;
    this.isClosing = isClosing;
  }

  /// Returns an entry in the form that the log stores: with its link, and bound to its position.
  ///
  /// @param mac takes the entry's data and its context, and returns what to store
  public LogEntryProto withMac(LogEntryProto entry, Link link, BinaryOperator<byte[]> mac) {
    return EntryMac.add(link.addTo(entry), group, mac);
  }

  /// Returns the encoded proposals of a committed entry. Blocks while the KEK cannot unwrap the
  /// entry's key.
  ///
  /// @throws Fault `LOG_ENTRY_ALTERED` if the entry is not authentic
  public ByteString verify(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    if (EntryMac.isPresent(entry)) {
      return verifyWhenKeyIsAvailable(entry);
    }
    // The leader applies its own entries from memory, where they have no MAC yet. Only such an
    // entry comes with the request that proposed it.
    if (transaction.getClientRequest() == null) {
      throw LogError.LOG_ENTRY_ALTERED.fault("The entry is not authenticated.");
    }
    return entry.getStateMachineLogEntry().getLogData();
  }

  private ByteString verifyWhenKeyIsAvailable(LogEntryProto entry) {
    for (long attempt = 0; ; attempt++) {
      try {
        return UnsafeByteOperations.unsafeWrap(EntryMac.verify(entry, group, cipher));
      } catch (Fault fault) {
        if (EntryMac.isAltered(fault)) {
          throw LogError.LOG_ENTRY_ALTERED.fault(fault.detail());
        }
        // Retry only a failure of the KEK, which says nothing about the entry. The member keeps
        // voting while it waits.
        if (!(fault.sentinel() instanceof KekError) || isClosing.getAsBoolean()) {
          throw fault;
        }
        if (attempt % ATTEMPTS_PER_WARNING == 0) {
          TermIndex position = TermIndex.valueOf(entry);
          LOG.warn(
              "This member is waiting for the key of entry {}. {}", position, fault.getMessage());
        }
        Uninterruptibles.sleepUninterruptibly(RETRY_DELAY);
      }
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.log.LogCipher;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * The format of an encrypted entry. Its {@code logData} holds an envelope, and a protobuf field
 * unknown to Ratis marks it as encrypted.
 *
 * <p>The associated data is {@code link | group 16 | term u64 | index u64 | call_id u64 | type u8 |
 * client_id}, so decryption fails if the entry is moved or one of these fields is modified. The
 * {@link Link} is empty if there is none.
 */
public final class SealedEntry {
  /** Well above Ratis' own field numbers. It is part of the on-disk format, so never change it. */
  private static final int MARKER_FIELD = 20_545;

  private static final UnknownFieldSet MARKER =
      UnknownFieldSet.newBuilder().mergeVarintField(MARKER_FIELD, 1).build();

  private static final int FIXED_CONTEXT_LENGTH = 16 + 3 * Long.BYTES + 1;

  private static final Set<Sentinel> INTEGRITY_ERRORS =
      Set.of(CoreError.INTEGRITY, CoreError.KEY_UNKNOWN, CoreError.ENVELOPE_MALFORMED);

  private SealedEntry() {}

  public static boolean isSealed(LogEntryProto entry) {
    return entry.getStateMachineLogEntry().getUnknownFields().hasField(MARKER_FIELD);
  }

  /** Whether any of the entry's data is stored outside the Raft log. */
  public static boolean hasExternalData(StateMachineLogEntryProto entry) {
    return entry.hasStateMachineEntry()
        || entry.getType() == StateMachineLogEntryProto.Type.DATASTREAM;
  }

  /** Whether a failure to {@link #open} an entry means that it was modified. */
  public static boolean isAltered(Fault failure) {
    return INTEGRITY_ERRORS.contains(failure.sentinel());
  }

  /**
   * Returns the entry as it is stored.
   *
   * @param seal takes the data and its context, and returns the envelope
   */
  static LogEntryProto seal(
      LogEntryProto plaintext, RaftGroupId group, BinaryOperator<byte[]> seal) {
    byte[] data = plaintext.getStateMachineLogEntry().getLogData().toByteArray();
    byte[] envelope = seal.apply(data, context(plaintext, group));
    return plaintext.toBuilder()
        .setStateMachineLogEntry(
            plaintext.getStateMachineLogEntry().toBuilder()
                .setLogData(UnsafeByteOperations.unsafeWrap(envelope))
                .setUnknownFields(MARKER))
        .build();
  }

  /** Authenticates an entry, and returns its plaintext. */
  public static byte[] open(LogEntryProto sealed, RaftGroupId group, LogCipher cipher) {
    byte[] envelope = sealed.getStateMachineLogEntry().getLogData().toByteArray();
    return cipher.open(envelope, context(sealed, group));
  }

  private static byte[] context(LogEntryProto entry, RaftGroupId group) {
    StateMachineLogEntryProto body = entry.getStateMachineLogEntry();
    ByteString client = body.getClientId();
    byte[] link = Link.of(entry).encode();
    return ByteBuffer.allocate(link.length + FIXED_CONTEXT_LENGTH + client.size())
        .put(link)
        .put(group.toByteString().asReadOnlyByteBuffer())
        .putLong(entry.getTerm())
        .putLong(entry.getIndex())
        .putLong(body.getCallId())
        .put((byte) body.getTypeValue())
        .put(client.asReadOnlyByteBuffer())
        .array();
  }
}

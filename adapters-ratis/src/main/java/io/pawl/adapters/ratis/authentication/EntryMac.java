// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.authentication;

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

/// The MAC of an entry with proposals. Its `logData` holds an envelope with the MAC and the
/// proposals, and a protobuf field unknown to Ratis marks it as such.
///
/// Besides the proposals, the MAC covers the entry's *context*, so verification fails if the entry
/// is moved or one of these fields is modified. The [Link] is empty if there is none.
///
/// ```
/// [link 40] | group_id 16 | term u64 | index u64 | call_id u64 | type u8 | client_id
/// ```
public final class EntryMac {
  /// Well above Ratis' own field numbers. It is part of the on-disk format, so never change it.
  private static final int MARKER_FIELD = 20_545;

  private static final UnknownFieldSet MARKER =
      UnknownFieldSet.newBuilder().mergeVarintField(MARKER_FIELD, 1).build();

  /// The length of the context from `group` to `type`.
  private static final int FIXED_CONTEXT_LENGTH = 16 + 3 * Long.BYTES + 1;

  private static final Set<Sentinel> INTEGRITY_ERRORS =
      Set.of(CoreError.INTEGRITY, CoreError.KEY_UNKNOWN);

  private EntryMac() {}

  public static boolean isPresent(LogEntryProto entry) {
    return entry.getStateMachineLogEntry().getUnknownFields().hasField(MARKER_FIELD);
  }

  /// Whether any of the entry's data is stored outside the Raft log, where the MAC would not cover
  /// it. Pawl writes no such entry.
  public static boolean hasExternalData(StateMachineLogEntryProto entry) {
    return entry.hasStateMachineEntry()
        || entry.getType() == StateMachineLogEntryProto.Type.DATASTREAM;
  }

  /// Whether a failure to [#verify] an entry means that it was modified.
  public static boolean isAltered(Fault failure) {
    return INTEGRITY_ERRORS.contains(failure.sentinel());
  }

  /// Returns the entry as it is stored.
  ///
  /// @param mac takes the data and its context, and returns the envelope
  static LogEntryProto add(LogEntryProto entry, RaftGroupId group, BinaryOperator<byte[]> mac) {
    byte[] data = entry.getStateMachineLogEntry().getLogData().toByteArray();
    byte[] envelope = mac.apply(data, context(entry, group));
    return entry.toBuilder()
        .setStateMachineLogEntry(
            entry.getStateMachineLogEntry().toBuilder()
                .setLogData(UnsafeByteOperations.unsafeWrap(envelope))
                .setUnknownFields(MARKER))
        .build();
  }

  /// Authenticates an entry, and returns its encoded proposals.
  public static byte[] verify(LogEntryProto stored, RaftGroupId group, LogCipher cipher) {
    byte[] envelope = stored.getStateMachineLogEntry().getLogData().toByteArray();
    return cipher.verify(envelope, context(stored, group));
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

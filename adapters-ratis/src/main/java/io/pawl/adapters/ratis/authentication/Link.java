// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.authentication;

import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.AppliedEntry;
import io.pawl.domain.machine.LogPosition;
import java.nio.ByteBuffer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/// Binds an entry to the history before it, once the cluster has its keys (ADR 0087). It is
/// authenticated with the entry, and stored in a protobuf field unknown to Ratis:
///
/// ```
/// lineage u64 | parent_lineage u64 | parent_digest u64 | parent_term u64 | parent_index u64
/// ```
///
/// Links detect a *fork*: a second history that a member writes after its disk was rolled back to a
/// time when it was the only member. The first entries of a cluster have no link, which [#NONE]
/// stands for. A *state* here is a member's store, identified by the last entry that it applied.
///
/// @param lineage a random number that identifies a history. It changes whenever a member leads
///   alone, and therefore at the start of every fork. It is 0 for an entry without a link
public record Link(long lineage, Parent parent) {
  static final long NO_LINEAGE = 0;

  public static final Link NONE = new Link(NO_LINEAGE, new Parent(NO_LINEAGE, 0, 0, 0));

  /// The number of the protobuf field. It is part of the on-disk format.
  private static final int FIELD = 20_547;

  private static final int LENGTH = 5 * Long.BYTES;

  /// The closest preceding entry that contains proposals. Configuration entries are skipped,
  /// because the state has no record of them.
  ///
  /// @param digest the state's digest after the parent, which identifies a parent that has no
  ///   lineage. It is 0 if the parent has a lineage
  public record Parent(long lineage, long digest, long term, long index) {}

  /// Returns an entry's own link, or [#NONE] if it has no well-formed one.
  public static Link of(LogEntryProto entry) {
    ByteBuffer in =
        ByteString.copyFrom(entry.getUnknownFields().getField(FIELD).getLengthDelimitedList())
            .asReadOnlyByteBuffer();
    long lineage = in.remaining() == LENGTH ? in.getLong() : NO_LINEAGE;
    return lineage == NO_LINEAGE
        ? NONE
        : new Link(lineage, new Parent(in.getLong(), in.getLong(), in.getLong(), in.getLong()));
  }

  /// Returns the link for the entry that follows another. A configuration entry is never a parent,
  /// so it forwards its own link.
  static Link after(LogEntryProto entry) {
    Link own = of(entry);
    return own.isAbsent() || entry.hasConfigurationEntry()
        ? own
        : new Link(own.lineage, new Parent(own.lineage, 0, entry.getTerm(), entry.getIndex()));
  }

  /// Returns the link for the entry that follows a state. If the state has no lineage, the link [is
  /// absent][#isAbsent], but still names its parent.
  static Link after(AppliedEntry state) {
    LogPosition position = state.position();
    long digest = state.lineage() == NO_LINEAGE ? state.digest() : 0;
    return new Link(
        state.lineage(), new Parent(state.lineage(), digest, position.term(), position.index()));
  }

  /// Returns whether an entry is a configuration of one member, which is how every fork starts.
  static boolean startsLineage(LogEntryProto entry) {
    RaftConfigurationProto members = entry.getConfigurationEntry();
    return members.getPeersCount() == 1
        && members.getOldPeersList().stream()
            .allMatch(old -> old.getId().equals(members.getPeers(0).getId()));
  }

  /// Returns whether an entry was written directly after another.
  public static boolean follows(LogEntryProto entry, LogEntryProto previous) {
    Link link = of(entry);
    Link inherited = after(previous);
    if (inherited.isAbsent()) {
      // The previous entry has no link, so the parent must have no lineage. The parent's digest can
      // only be checked against the state, when the entry is applied.
      return link.parent.lineage() == NO_LINEAGE;
    }
    // An entry that starts a lineage inherits only the parent.
    return startsLineage(entry) ? link.parent.equals(inherited.parent) : link.equals(inherited);
  }

  /// Returns whether this link's entry was written on top of a state.
  public boolean continues(AppliedEntry state) {
    return isAbsent() ? state.lineage() == NO_LINEAGE : parent.equals(after(state).parent);
  }

  /// Throws `LOG_ENTRY_ALTERED` if the entry has yet to be applied, and was not written on top of
  /// the given state.
  public void checkApplicable(LogPosition entry, AppliedEntry state) {
    if (entry.isAfter(state.position()) && !continues(state)) {
      throw LogError.LOG_ENTRY_ALTERED.fault(
          "Entry %s and this member's state are from different histories.", entry.index());
    }
  }

  boolean isAbsent() {
    return lineage == NO_LINEAGE;
  }

  /// Returns the entry with this link.
  public LogEntryProto addTo(LogEntryProto entry) {
    if (isAbsent()) {
      return entry;
    }
    ByteString field = ByteString.copyFrom(encode());
    return entry.toBuilder()
        .mergeUnknownFields(
            UnknownFieldSet.newBuilder().mergeLengthDelimitedField(FIELD, field).build())
        .build();
  }

  /// Returns the stored form, which is empty for an absent link.
  public byte[] encode() {
    return isAbsent()
        ? new byte[0]
        : ByteBuffer.allocate(LENGTH)
            .putLong(lineage)
            .putLong(parent.lineage())
            .putLong(parent.digest())
            .putLong(parent.term())
            .putLong(parent.index())
            .array();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import io.pawl.adapters.ratis.authentication.EntryMac;
import io.pawl.adapters.ratis.authentication.Link;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.seal.MacEnvelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.ports.log.LogCipher;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;

/// An entry of a [StoredLog]. Nothing about it is authentic until it has been verified.
public final class StoredEntry {
  private final LogEntryProto entry;
  private final StateMachineLogEntryProto body;

  StoredEntry(LogEntryProto entry) {
    this.entry = entry;
    this.body = entry.getStateMachineLogEntry();
  }

  public long term() {
    return entry.getTerm();
  }

  public long index() {
    return entry.getIndex();
  }

  /// The size of the entry in bytes.
  public int size() {
    return entry.getSerializedSize();
  }

  LogEntryProto proto() {
    return entry;
  }

  public Link link() {
    return Link.of(entry);
  }

  /// The members of the group, if this is a configuration entry.
  public Optional<RaftConfigurationProto> configuration() {
    return entry.hasConfigurationEntry()
        ? Optional.of(entry.getConfigurationEntry())
        : Optional.empty();
  }

  /// The IDs of the voters and the learners in the [#configuration].
  public Optional<List<String>> memberIds() {
    return configuration()
        .map(group ->
            Stream.concat(group.getPeersList().stream(), group.getListenersList().stream())
                .map(peer -> peer.getId().toStringUtf8())
                .toList());
  }

  /// The entry's data as it is stored: an envelope with the MAC and the proposals.
  public Bytes data() {
    return Bytes.wrap(body.getLogData().toByteArray());
  }

  /// The key of the entry's MAC, which is also that of its sealed commands. Empty if the entry has
  /// no well-formed MAC.
  public Optional<DekId> requiredKey() {
    Bytes envelope =
        entry.hasConfigurationEntry() ? Bytes.wrap(ConfigurationMac.of(entry)) : data();
    return MacEnvelope.decode(envelope) instanceof Decoded.Value(MacEnvelope mac)
        ? Optional.of(mac.dek())
        : Optional.empty();
  }

  /// Returns whether the entry names a key that the cipher does not have.
  boolean needsUnknownKey(LogCipher cipher) {
    return requiredKey().filter(key -> !cipher.accepts(key)).isPresent();
  }

  /// Authenticates the entry, and returns its encoded proposals. Returns empty for a configuration
  /// entry, which must have a [ConfigurationMac].
  ///
  /// @throws Fault `LOG_ENTRY_ALTERED` for an entry that a leader of this group did not append at
  ///   this term and index, or the cipher's own fault if it cannot get the key
  public Optional<Bytes> verify(UUID group, LogCipher cipher) {
    try {
      if (entry.hasConfigurationEntry()) {
        ConfigurationMac.verify(entry, RaftGroupId.valueOf(group), cipher);
        return Optional.empty();
      }
      if (!EntryMac.isPresent(entry) || EntryMac.hasExternalData(body)) {
        throw altered("It is not authenticated.");
      }
      return Optional.of(Bytes.wrap(EntryMac.verify(entry, RaftGroupId.valueOf(group), cipher)));
    } catch (Fault fault) {
      throw EntryMac.isAltered(fault) ? altered(fault.detail()) : fault;
    }
  }

  private Fault altered(String reason) {
    return LogError.LOG_ENTRY_ALTERED.fault("Entry %s is not authentic. %s", index(), reason);
  }
}

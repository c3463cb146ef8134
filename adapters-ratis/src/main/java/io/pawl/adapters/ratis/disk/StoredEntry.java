// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import io.pawl.adapters.ratis.sealed.Link;
import io.pawl.adapters.ratis.sealed.SealedEntry;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.MacEnvelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.ports.log.LogCipher;
import java.util.Optional;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** An entry of a {@link StoredLog}. Nothing about it is authentic until it has been opened. */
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

  /** The size of the entry in bytes. */
  public int size() {
    return entry.getSerializedSize();
  }

  LogEntryProto proto() {
    return entry;
  }

  public Link link() {
    return Link.of(entry);
  }

  /** The members of the group, if this is a configuration entry. */
  public Optional<RaftConfigurationProto> configuration() {
    return entry.hasConfigurationEntry()
        ? Optional.of(entry.getConfigurationEntry())
        : Optional.empty();
  }

  /** The application's data as it is stored. If there is a {@link #key}, this is an envelope. */
  public Bytes data() {
    return Bytes.wrap(body.getLogData().toByteArray());
  }

  /** The key that encrypted the entry, or empty if it is not encrypted. */
  public Optional<DekId> key() {
    ByteString data = body.getLogData();
    byte[] header = data.substring(0, Math.min(data.size(), Envelope.OVERHEAD)).toByteArray();
    return SealedEntry.isSealed(entry)
            && Envelope.key(Bytes.wrap(header)) instanceof Decoded.Value<DekId> key
        ? Optional.of(key.value())
        : Optional.empty();
  }

  /** The key that {@link #open} needs, whether the entry is encrypted or only has a MAC. */
  public Optional<DekId> requiredKey() {
    Bytes envelope =
        entry.hasConfigurationEntry() ? Bytes.wrap(ConfigurationMac.of(entry)) : data();
    return MacEnvelope.decode(envelope) instanceof Decoded.Value<MacEnvelope> mac
        ? Optional.of(mac.value().dek())
        : key();
  }

  /**
   * Authenticates the entry, and returns its plaintext. Returns empty for a configuration entry,
   * which must have a {@link ConfigurationMac}.
   *
   * @throws Fault {@code LOG_ENTRY_ALTERED} for an entry that a leader of this group did not seal
   *     at this term and index, or the cipher's own fault if it cannot get the key
   */
  public Optional<Bytes> open(UUID group, LogCipher cipher) {
    try {
      if (entry.hasConfigurationEntry()) {
        ConfigurationMac.verify(entry, RaftGroupId.valueOf(group), cipher);
        return Optional.empty();
      }
      if (!SealedEntry.isSealed(entry) || SealedEntry.hasExternalData(body)) {
        throw altered("It is not authenticated.");
      }
      return Optional.of(Bytes.wrap(SealedEntry.open(entry, RaftGroupId.valueOf(group), cipher)));
    } catch (Fault fault) {
      throw SealedEntry.isAltered(fault) ? altered(fault.detail()) : fault;
    }
  }

  private Fault altered(String reason) {
    return LogError.LOG_ENTRY_ALTERED.fault("Entry %s is not authentic. %s", index(), reason);
  }
}

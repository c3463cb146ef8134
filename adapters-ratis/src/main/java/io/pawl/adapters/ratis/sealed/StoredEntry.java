// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.EnvelopeCipher;
import java.util.Optional;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;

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
    return SealedEntry.key(entry);
  }

  /**
   * Authenticates the entry, and returns its plaintext. Returns empty for a configuration entry,
   * which must have a {@link ConfigurationMac}.
   *
   * @throws Fault {@code LOG_ENTRY_ALTERED} for an entry that a leader of this group did not seal
   *     at this term and index, or the cipher's own fault if it cannot get the key
   */
  public Optional<Bytes> open(UUID group, EnvelopeCipher cipher) {
    try {
      if (entry.hasConfigurationEntry()) {
        ConfigurationMac.verify(entry, RaftGroupId.valueOf(group), cipher);
        return Optional.empty();
      }
      if (!SealedEntry.isSealed(entry) || SealedEntry.hasExternalData(body)) {
        throw altered("It is not authenticated.");
      }
      LogEntryProto opened = SealedEntry.open(entry, RaftGroupId.valueOf(group), cipher);
      return Optional.of(new StoredEntry(opened).data());
    } catch (Fault fault) {
      // The cipher knows all keys of a stored log, so an unknown key is as suspect as a bad tag.
      throw SealedEntry.isAltered(fault) || fault.sentinel() == Sentinel.KEY_UNKNOWN
          ? altered(fault.detail())
          : fault;
    }
  }

  private Fault altered(String reason) {
    return new Fault(
        Sentinel.LOG_ENTRY_ALTERED, "Entry %s is not authentic. %s".formatted(index(), reason));
  }
}

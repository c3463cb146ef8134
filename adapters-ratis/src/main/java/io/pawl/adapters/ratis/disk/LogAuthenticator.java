// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.disk;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.AppliedEntry;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.LogCipher;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Authenticates the entries in a stopped member's log. That must include applied entries, which
/// the member could send to others, and uncommitted ones, which it would commit if it were elected.
/// A forged entry would then halt every member.
public final class LogAuthenticator {
  private static final Logger LOG = LoggerFactory.getLogger(LogAuthenticator.class);

  private final StoredLog log;
  private final LogCipher cipher;
  private final AuthenticatedHistory history = new AuthenticatedHistory();

  public LogAuthenticator(StoredLog log, LogCipher cipher) {
    this.log = log;
    this.cipher = cipher;
  }

  /// Authenticates the next entry as [StoredEntry#verify] does, and checks that it was written
  /// after the previous one.
  @CanIgnoreReturnValue
  public Optional<Bytes> verify(StoredEntry entry) {
    Optional<Bytes> content = entry.verify(log.group(), cipher);
    history.append(entry);
    return content;
  }

  /// Throws `LOG_ENTRY_ALTERED` if a state is from another history than the entries.
  public void requireSameHistory(AppliedEntry state) {
    if (history.contradicts(state)) {
      throw LogError.LOG_ENTRY_ALTERED.fault(
          "The log and the state at entry %s are from different histories.",
          state.position().index());
    }
  }

  /// Authenticates the configuration file. Call this after the last entry.
  ///
  /// Deletes the file if it is empty, or needs a key that this member lacks. The key can be missing
  /// after a crash, because a snapshot's configuration is stored just before the snapshot that
  /// contains the key. The leader then sends both again. Until it does, the member uses the newest
  /// configuration in its log, and must rejoin if there is none. This does not help an attacker,
  /// who could just as well delete the file.
  public void verifyConfigurationFile() throws IOException {
    ConfigurationFile configuration = log.configuration();
    try {
      Optional<StoredEntry> entry = configuration.read();
      if (entry.isPresent() && entry.get().needsUnknownKey(cipher)) {
        LOG.warn("Discarding {}, whose key this member does not have.", configuration.file());
        Files.delete(configuration.file());
      } else if (entry.isPresent()) {
        entry.get().verify(log.group(), cipher);
        history.addConfiguration(entry.get());
      } else {
        Files.deleteIfExists(configuration.file());
      }
    } catch (InvalidProtocolBufferException e) {
      throw LogError.LOG_DAMAGED.fault(e, "%s is corrupt.", configuration.file());
    }
  }

  /// Returns a summary of what has been authenticated.
  public AuthenticatedHistory history() {
    return history;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.adapters.ratis.disk.LogAuthenticator;
import io.pawl.adapters.ratis.disk.StoredEntry;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.core.internal.replica.keys.RaftCipher;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.Proposal;
import java.util.UUID;

/// The raft keys of one log, with which an offline command authenticates and decrypts its entries.
/// Entries can add keys, and this learns such a key when it verifies the entry that adds it.
final class LogKeys {
  private final UUID group;
  private final RaftCipher cipher;

  /// @param group the ID of the log's Raft group, to which each entry is bound
  LogKeys(UUID group, RaftCipher cipher) {
    this.group = group;
    this.cipher = cipher;
  }

  /// Whether the ring or an authentic entry has a raft key, even if it cannot be unwrapped.
  boolean contains(DekId key) {
    return cipher.accepts(key);
  }

  /// Authenticates a single entry.
  void verify(StoredEntry entry) {
    entry.verify(group, cipher);
  }

  /// Returns an authenticator that also checks that each entry continues the previous one.
  LogAuthenticator authenticatorOf(StoredLog log) {
    return new LogAuthenticator(log, cipher);
  }

  Proposal decrypt(Proposal proposal) {
    return cipher.open(proposal);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.pawl.core.Member;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.ports.kek.Kek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/// Hashes all rows of each member, to show that different storage engines hold the same state. It
/// reads them from backups, which include the registry and the key ring. An application cannot read
/// those.
final class StateHashes {
  private final DemoCluster cluster;

  StateHashes(DemoCluster cluster) {
    this.cluster = cluster;
  }

  /// Returns the hashes by node. It starts over if the leader's background jobs change the state
  /// between two backups.
  Map<String, HashCode> atSameRevision() throws IOException {
    Map<String, HashCode> hashes;
    long revision;
    do {
      revision = latestRevision();
      hashes = hashStates();
    } while (revision != latestRevision());
    return hashes;
  }

  private long latestRevision() {
    return cluster.node("n1").database().members().stream()
        .flatMap(member -> member.status().stream())
        .mapToLong(Member.Status::revision)
        .max()
        .orElseThrow();
  }

  private Map<String, HashCode> hashStates() throws IOException {
    Map<String, HashCode> hashes = new TreeMap<>();
    for (String node : cluster.names()) {
      Path backup = cluster.home().path().resolve(node + ".backup");
      Files.deleteIfExists(backup);
      cluster.node(node).backUp(backup);
      hashes.put(node, hashRows(backup));
    }
    return hashes;
  }

  private HashCode hashRows(Path backup) {
    Hasher hasher = Hashing.sha256().newHasher();
    try (Kek kek = cluster.home().openKek()) {
      SnapshotFile.verify(backup, kek::unwrap)
          .forEachRow((key, row) ->
              hasher
                  .putInt(key.length())
                  .putBytes(key.toArray())
                  .putInt(row.length())
                  .putBytes(row.toArray()));
    }
    return hasher.hash();
  }
}

// SPDX-License-Identifier: Apache-2.0
import io.pawl.adapters.ratis.disk.LogReader;
import io.pawl.adapters.ratis.disk.LogVisitor;
import io.pawl.adapters.ratis.disk.StoredEntry;
import io.pawl.adapters.ratis.disk.StoredLog;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.replica.keys.RaftCipher;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.domain.commit.Commit;
import io.pawl.domain.commit.Read;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.commit.Write;
import io.pawl.domain.dispatch.Commands;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/// Prints the lookups and writes of each commit in a Raft log, with its nonce and the versions that
/// it read. The arguments are the KEK's file and the log's directory. The log must not have been
/// compacted, because its first entry holds the key that decrypts the others.
///
/// This is a study aid, and not part of the notebook. It uses Pawl's internal classes, which an
/// application must not do.
record PrintCommits(UUID group, RaftCipher cipher, Set<RequestId> printed) implements LogVisitor {

  public static void main(String[] args) throws IOException {
    StoredLog log = new StoredLog(Path.of(args[1]));
    UUID group = log.group();
    ClusterId cluster =
        new ClusterId(group.getMostSignificantBits(), group.getLeastSignificantBits());
    try (Kek kek = KekLocation.parse(args[0]).open();
        UnwrappedKeys keys = new UnwrappedKeys(kek, new Keystore(cluster))) {
      RaftCipher cipher = new RaftCipher(keys, Optional::empty, id -> false);
      LogReader.read(log, new PrintCommits(group, cipher, new HashSet<>()));
    }
  }

  @Override
  public void entry(StoredEntry entry) {
    entry.verify(group, cipher).ifPresent(this::printCommitsIn);
  }

  @Override
  public void damaged(long offset, String reason) {
    System.err.printf("The log is unreadable from offset %s: %s%n", offset, reason);
  }

  /// Skips the copies of a resent commit, which the state machine does not apply again.
  private void printCommitsIn(Bytes entry) {
    for (Proposal proposal : Commands.decodeEntry(entry).orElseThrow()) {
      if (proposal.command() instanceof SealedCommand sealed
          && cipher.open(proposal).command() instanceof Commit commit
          && printed.add(proposal.id())) {
        print(commit, Envelope.decode(sealed.envelope()).orElseThrow().nonce());
      }
    }
  }

  private static void print(Commit commit, Nonce nonce) {
    System.out.println("commit  " + nonce);
    for (Read read : commit.reads()) {
      if (read instanceof Read.Row row) {
        String version = row.version().map(revision -> "revision " + revision).orElse("no row");
        System.out.printf("  read   %s  %s%n", row.key().decodeUtf8().orElseThrow(), version);
      }
    }
    for (Write write : commit.writes()) {
      System.out.printf("  write  %s%n", write.key().decodeUtf8().orElseThrow());
    }
  }
}

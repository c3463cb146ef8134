// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.app.cli.offline.report.ScanProblem;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.seal.Envelope;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Finds the envelopes of the encrypted commands in log segments. An envelope holds a ciphertext
/// with its nonce. Only logs are searched, because no other file has nonces from the writer
/// registry.
final class EnvelopeSearch {

  /// The lock file in each log directory. Ratis holds it while the server is running.
  private static final String LOCK_FILE = "in_use.lock";

  private final List<Path> roots;
  private final SegmentKeys keys;
  private final BiConsumer<Envelope, String> onEnvelope;
  private final Set<Path> visited = new HashSet<>();
  private final List<ScanProblem> problems = new ArrayList<>();

  private EnvelopeSearch(
      List<Path> roots, SegmentKeys keys, BiConsumer<Envelope, String> onEnvelope) {
    this.roots = roots;
    this.keys = keys;
    this.onEnvelope = onEnvelope;
  }

  /// Searches the paths recursively and returns the problems encountered. A file that is not a log
  /// segment is skipped, unless the user has named it.
  ///
  /// @param onEnvelope receives every occurrence of every envelope, with its location
  static List<ScanProblem> in(
      List<Path> paths, KekLocation kek, BiConsumer<Envelope, String> onEnvelope) {
    try (OfflineKeys keys = new OfflineKeys(kek)) {
      EnvelopeSearch search = new EnvelopeSearch(paths, new SegmentKeys(keys), onEnvelope);
      paths.forEach(search::search);
      return search.problems;
    }
  }

  /// Records failures and continues, so that one corrupt file does not end the search.
  private void search(Path path) {
    try {
      // Symbolic links can form cycles.
      if (!visited.add(path.toRealPath())) {
        return;
      }
      if (Files.isDirectory(path)) {
        searchDirectory(path);
      } else {
        searchFile(path);
      }
    } catch (IOException | UncheckedIOException e) {
      problems.add(ScanProblem.of(RequestError.FILE_UNREADABLE, "%s: %s.".formatted(path, e)));
    } catch (Fault e) {
      if (e.sentinel() == KekError.KEK_REQUIRED || e.sentinel() == KekError.KEK_UNAVAILABLE) {
        // Abort the search, because without the KEK every encrypted file would fail.
        throw e;
      }
      problems.add(ScanProblem.of(e.sentinel(), e.detail()));
    }
  }

  private void searchDirectory(Path directory) throws IOException {
    requireStopped(directory.resolve(LOCK_FILE));
    try (Stream<Path> children = Files.list(directory)) {
      children.sorted().forEach(this::search);
    }
  }

  private void searchFile(Path file) throws IOException {
    Consumer<Fault> stopAtDamage =
        damage -> {
          throw damage;
        };
    boolean isSegment =
        Files.isRegularFile(file) && SegmentFile.read(file, this::searchEntry, stopAtDamage);
    if (!isSegment && roots.contains(file)) {
      throw RequestError.FILE_UNREADABLE.fault(
          "%s is not a log segment. Only logs have registered nonces, so pass a data directory.",
          file);
    }
  }

  private void searchEntry(DecodedEntry entry) {
    if (!entry.isConfiguration()) {
      // Decrypt the entry only to authenticate it. Its nonces are not encrypted.
      entry.decrypt(keys.of(entry.file()));
      String location = "entry %s in %s".formatted(entry.stored().index(), entry.file());
      entry.envelopes().forEach(envelope -> onEnvelope.accept(envelope, location));
    }
  }

  /// Rejects the log of a running server, which could purge entries before they are scanned.
  private static void requireStopped(Path lock) throws IOException {
    if (Files.exists(lock)) {
      try (FileChannel file = FileChannel.open(lock)) {
        if (file.tryLock(0, Long.MAX_VALUE, /* shared= */ true) != null) {
          return;
        }
      } catch (OverlappingFileLockException _) {
        // The lock is held by a server in this JVM.
      }
      throw StoreError.STORE_LOCKED.fault("%s is locked by a running server.", lock);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import io.pawl.adapters.ratis.sealed.StoredLog;
import io.pawl.domain.Command.Write;
import io.pawl.domain.Proposal;
import io.pawl.domain.ValueTable;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.value.ValueChange;
import io.pawl.domain.value.ValueChange.Put;
import io.pawl.domain.value.ValueChange.Reseal;
import io.pawl.domain.wire.Bytes;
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
import java.util.stream.Stream;

/**
 * Finds envelopes in folders: in logs, in snapshots, and in files of their own.
 *
 * <p>It does not open the stores of nodes. A store has no text that is neither in the newest
 * snapshot nor in the log after it: a node can fill an empty store from these two.
 *
 * @param found receives every copy of every envelope, and where it is
 */
record EnvelopeSearch(
    BiConsumer<Envelope, String> found, Set<Path> visited, List<Problem> problems) {

  /** In the folder of each log. Ratis holds it while the server runs. */
  private static final String LOCK = "in_use.lock";

  /** Where Ratis receives snapshots, beside the folder of the log. They can be incomplete. */
  private static final String RECEIVED = "tmp";

  /** Searches files, and folders with everything in them. Returns what could not be read. */
  static List<Problem> in(List<Path> paths, BiConsumer<Envelope, String> found) {
    EnvelopeSearch search = new EnvelopeSearch(found, new HashSet<>(), new ArrayList<>());
    paths.forEach(search::search);
    return search.problems;
  }

  /** Continues after a failure, so that one damaged file does not hide what the others have. */
  private void search(Path path) {
    try {
      // A link can lead to a folder around it.
      if (visited.add(path.toRealPath())) {
        if (Files.isDirectory(path)) {
          requireStopped(path.resolve(LOCK));
          try (Stream<Path> content = Files.list(path)) {
            content.sorted().filter(each -> !isReceived(each)).forEach(this::search);
          }
        } else if (Files.isRegularFile(path)) {
          StoredFile.read(path, part -> search(part, path));
        }
      }
    } catch (IOException | UncheckedIOException e) {
      problems.add(new Problem(Sentinel.FILE_UNREADABLE.name(), "%s: %s.".formatted(path, e)));
    } catch (Fault e) {
      problems.add(new Problem(e.sentinel().name(), e.detail()));
    }
  }

  private static boolean isReceived(Path path) {
    return path.endsWith(RECEIVED) && Files.exists(path.resolveSibling(StoredLog.SEGMENTS));
  }

  /** A server that runs deletes old entries, perhaps before they are found. */
  private static void requireStopped(Path lock) throws IOException {
    if (Files.exists(lock)) {
      try (FileChannel file = FileChannel.open(lock)) {
        if (file.tryLock(0, Long.MAX_VALUE, true) != null) {
          return;
        }
      } catch (OverlappingFileLockException e) {
        // The server is in this process.
      }
      throw new Fault(Sentinel.STORE_LOCKED, "%s is locked by a running server.".formatted(lock));
    }
  }

  private void search(StoredFile.Part part, Path file) {
    if (part.content() instanceof Envelope envelope) {
      found.accept(envelope, "%s in %s".formatted(part.place(), file));
    } else if (part.content() instanceof ValueTable.StoredEnvelope text) {
      found(text.envelope(), "value %s in %s".formatted(text.name(), file));
    } else if (part.content() instanceof Proposal request
        && request.command() instanceof Write write) {
      for (ValueChange change : write.changes()) {
        String place = "value %s, %s in %s".formatted(change.name(), part.place(), file);
        if (change instanceof Put put) {
          found(put.envelope(), place);
        } else if (change instanceof Reseal reseal) {
          found(reseal.envelope(), place);
        }
      }
    }
  }

  private void found(Bytes envelope, String place) {
    found.accept(StoredFile.envelope(envelope), place);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.isolation;

import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.pawl.core.internal.replica.CoreBugs;
import io.pawl.core.internal.replica.Patch;
import io.pawl.domain.transcript.RegistryRunner;
import io.pawl.domain.transcript.Transcript;
import java.io.File;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Plants a bug for each transcript, including the registry's, which that transcript must catch.
@Tag("faults")
final class TranscriptControlsTest {
  private static final Path REGISTRY =
      Path.of("../../../domain/src/test/resources/transcripts/registry");

  static Stream<Arguments> bugs() {
    return Stream.of(
        argumentSet(
            "a new row is not stored",
            Patch.of("Register", "outcome instanceof Inserted || ", ""),
            "inserted.txt"),
        argumentSet(
            "the row keeps its old epoch",
            Patch.of("WriterRegistry", "row.advancedBy(registration)", "row"),
            "advanced.txt"),
        argumentSet(
            "a retry is taken for a clone",
            Patch.of("WriterRegistry", "new Replayed(row)", "new Cloned(row)"),
            "replayed.txt"),
        argumentSet("a clone is taken for a retry", CoreBugs.ACCEPTED_CLONE, "cloned.txt"),
        argumentSet(
            "an old epoch is granted",
            Patch.of("WriterRegistry", "new EpochRollback(row)", "new Replayed(row)"),
            "epoch-rollback.txt"),
        argumentSet(
            "the slot's owner is not checked",
            Patch.of("WriterRegistry", "!row.owner().equals(registration.node())", "false"),
            "slot-collision.txt"),
        argumentSet(
            "a commit applies only its first write",
            Patch.of("Commit", "write -> write.applyTo(tx)", "write -> writes.get(0).applyTo(tx)"),
            "dirty-write.txt"),
        argumentSet(
            "a function that has thrown commits",
            Patch.of("transaction/Run", "result.isCompletedExceptionally() || ", ""),
            "dirty-read.txt"),
        argumentSet(
            "a run keeps its first write of a row",
            Patch.of("ReadWriteSet", "writes.put(key,", "writes.putIfAbsent(key,"),
            "intermediate-read.txt"),
        argumentSet("the commit rule checks no reads", CoreBugs.LOST_UPDATES, "lost-update.txt"),
        argumentSet(
            "the commit rule needs only one read to hold",
            Patch.of("Commit", "allMatch(read ->", "anyMatch(read ->")
                .and(Patch.of("Commit", "if (!reads", "if (!reads.isEmpty() && !reads")),
            "write-skew.txt"),
        argumentSet(
            "the commit rule does not check ranges",
            Patch.of("Read", "current.digest().equals(digest)", "true"),
            "phantom-write-skew.txt"),
        argumentSet("a lookup reads the latest state", CoreBugs.MIXED_STATES, "fuzzy-read.txt"),
        argumentSet(
            "each read of a run gets a reader of its own",
            Patch.of("transaction/Run", "if (reader == null) {", "if (true) {"),
            "read-skew.txt"),
        argumentSet(
            "a scan finds rows that are newer than its state",
            CoreBugs.MIXED_SCANS,
            "phantom-read.txt"),
        argumentSet(
            "a transaction skips its read barrier",
            Patch.of(
                "Freshness",
                "return log.readBarrier()",
                "return CompletableFuture.completedFuture(true)"),
            "stale-read.txt"));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void the_transcript_fails(Patch bug, String transcript, @TempDir Path directory)
      throws Exception {
    bug.assertCaught(Transcripts.class, File.separator + transcript + " differs", directory);
  }

  private static final class Transcripts implements Supplier<Stream<Runnable>> {
    @Override
    public Stream<Runnable> get() {
      Stream<Runnable> registry =
          Transcript.allIn(REGISTRY).stream().map(it -> () -> RegistryRunner.check(it));
      Stream<Runnable> isolation =
          IsolationTranscriptsTest.transcripts().stream()
              .map(it -> () -> IsolationRunner.check(it));
      return Stream.concat(registry, isolation);
    }
  }
}

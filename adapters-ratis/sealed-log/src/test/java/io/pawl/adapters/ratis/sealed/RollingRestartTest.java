// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import static io.pawl.adapters.ratis.sealed.TestGroup.filesContaining;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.adapters.ratis.sealed.SealedLog.Mode;
import io.pawl.ports.Kek;
import io.pawl.ports.KekReplacement;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Follows the procedures in docs/how-to/encrypt-a-ratis-log.md, with Ratis' examples on three
 * members.
 */
@Tag("faults")
@Execution(ExecutionMode.CONCURRENT)
final class RollingRestartTest {
  private final Kek kek = new InMemoryKek(1);
  @TempDir Path directory;
  private TestGroup group;
  private int writes;

  @BeforeEach
  void createGroup() {
    group = new TestGroup(directory, 3);
  }

  @AfterEach
  void stop() throws IOException {
    group.close();
  }

  @ParameterizedTest
  @EnumSource
  void enabling_encryption_loses_no_write_and_leaves_no_plaintext_on_disk(Example example)
      throws IOException {
    for (RaftPeerId member : group.members()) {
      group.start(member, example.stock());
    }
    write(example);
    takeSnapshots();
    write(example);
    assertThat(filesContaining(example.logMarker(), directory)).anyMatch(isNamed("log_"));
    assertThat(filesContaining(example.snapshotMarker(), directory)).anyMatch(isNamed("snapshot."));

    rollingRestart(example, kek, Mode.OPENING);
    rollingRestart(example, kek, Mode.SEALING);
    purge(example);
    rollingRestart(example, kek, Mode.REQUIRING);

    group.close();
    assertThat(filesContaining(example.logMarker(), directory)).isEmpty();
    assertThat(filesContaining(example.snapshotMarker(), directory)).isEmpty();
    assertThat(filesContaining("pawl.sealed.snapshot", directory)).hasSize(3);
  }

  @Test
  void after_replacing_the_kek_nothing_on_disk_needs_the_old_one() throws IOException {
    Example example = Example.COUNTER;
    Kek replacement = new InMemoryKek(2);
    for (RaftPeerId member : group.members()) {
      group.start(member, example.sealed(new KekCipher(kek), Mode.REQUIRING));
    }
    write(example);
    takeSnapshots();

    rollingRestart(example, new KekReplacement(kek, replacement), Mode.REQUIRING);
    rollingRestart(example, new KekReplacement(replacement, kek), Mode.REQUIRING);
    purge(example);
    kek.close();
    rollingRestart(example, replacement, Mode.REQUIRING);

    // A restart reads only the entries after the snapshot, but a leader may send any of them.
    KekCipher cipher = new KekCipher(replacement);
    for (RaftPeerId member : group.members()) {
      RaftServer.Division division = group.division(member);
      RaftLog log = division.getRaftLog();
      for (long index = log.getStartIndex(); index <= log.getLastCommittedIndex(); index++) {
        LogEntryProto entry = log.get(index);
        if (entry.hasStateMachineLogEntry()) {
          assertThat(SealedEntry.open(entry, division.getGroup().getGroupId(), cipher)).isNotNull();
        }
      }
    }
  }

  private static Predicate<String> isNamed(String prefix) {
    return name -> name.startsWith(prefix);
  }

  private void rollingRestart(Example example, Kek with, Mode mode) throws IOException {
    for (RaftPeerId member : group.members()) {
      group.start(member, example.sealed(new KekCipher(with), mode));
      write(example);
    }
  }

  /** Checks that every member has applied each write so far exactly once. */
  private long write(Example example) throws IOException {
    long index = group.write(example.write(++writes));
    group.awaitApplied(index);
    for (RaftPeerId member : group.members()) {
      assertThat(example.count(group.division(member).getStateMachine())).isEqualTo(writes);
    }
    return index;
  }

  private void takeSnapshots() throws IOException {
    for (RaftPeerId member : group.members()) {
      assertThat(group.client().getSnapshotManagementApi(member).create(1, 30_000).isSuccess())
          .isTrue();
    }
  }

  /** Removes everything that has been written so far from the logs and the snapshot directories. */
  private void purge(Example example) throws IOException {
    long mark = write(example);
    do {
      // Without a named successor, the leader just steps down.
      assertThat(group.client().admin().transferLeadership(null, 30_000).isSuccess()).isTrue();
      write(example);
      takeSnapshots();
    } while (group.members().stream()
        .anyMatch(member -> group.division(member).getRaftLog().getStartIndex() <= mark));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.await;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tampers with each kind of data that a node authenticates, and reads
/// [Metrics#failedAuthentications].
@SuppressWarnings("NullAway.Init") // See start().
final class FailedAuthenticationsTest {
  /// Has a page of its own, which a start does not read.
  private static final String CONTENT = "x".repeat(100_000);

  private static final Bytes CHECKPOINT = Bytes.utf8("root");

  private TestCluster cluster;
  private TestNode node;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    cluster = new TestCluster(directory, "mvstore");
    node = cluster.node(0);
    node.put("key", CONTENT);
  }

  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  @Test
  void a_page_that_a_running_member_finds_modified_still_counts_after_the_repair()
      throws IOException {
    modifyStore(FailedAuthenticationsTest::largestRow);

    node.start();

    await(() -> failedAuthentications() > 0);
    assertThat(node.get("key")).isEqualTo(CONTENT);
    assertThat(failedAuthentications()).isOne();
  }

  private static Bytes largestRow(Map<Bytes, Bytes> rows) {
    return Collections.max(rows.entrySet(), Comparator.comparingInt(row -> row.getValue().length()))
        .getKey();
  }

  @Test
  void a_modified_checkpoint_counts_although_the_start_rebuilds_the_store() throws IOException {
    modifyStore(_ -> CHECKPOINT);

    node.start();

    assertThat(node.get("key")).isEqualTo(CONTENT);
    assertThat(failedAuthentications()).isOne();
  }

  /// Stops the node, and modifies a row through the engine, which keeps its own checksums valid.
  private void modifyStore(Function<Map<Bytes, Bytes>, Bytes> chooseRow) throws IOException {
    node.syncStore();
    node.stop();
    try (WriterRegistryStore store = StoreFiles.openRaw(node)) {
      Bytes name = chooseRow.apply(TestStates.rows(store));
      byte[] modified = withLastBitFlipped(store.get(name).orElseThrow().toArray());
      store.commit(Map.of(name, Optional.of(Bytes.wrap(modified))));
    }
  }

  @Test
  void a_modified_entry_counts_while_its_member_is_suspended() throws IOException {
    node.stop();
    List<LogEntryProto> entries = LogFiles.read(node.data());
    entries.replaceAll(
        entry -> entry.getSerializedSize() > CONTENT.length() ? modify(entry) : entry);
    LogFiles.write(node.data(), entries);

    node.start();

    assertThat(node.isSuspended()).isTrue();
    assertThat(failedAuthentications()).isOne();
  }

  private static LogEntryProto modify(LogEntryProto entry) {
    byte[] data = entry.getStateMachineLogEntry().getLogData().toByteArray();
    LogEntryProto.Builder modified = entry.toBuilder();
    modified
        .getStateMachineLogEntryBuilder()
        .setLogData(ByteString.copyFrom(withLastBitFlipped(data)));
    return modified.build();
  }

  @Test
  void a_modified_snapshot_counts_although_the_start_replaces_it() throws IOException {
    node.takeSnapshot();
    node.stop();
    // A start authenticates only the first chunk.
    TestDirectories.corrupt(TestDirectories.largestFile(node.data(), "snapshot\\.[0-9_]+"), 10_000);

    node.start();

    assertThat(node.get("key")).isEqualTo(CONTENT);
    assertThat(failedAuthentications()).isOne();
  }

  @Test
  void a_forged_commit_counts_on_the_leader_that_refuses_it() throws IOException {
    Proposal genuine = LogFiles.sealedProposals(node.data()).getLast();
    byte[] envelope = ((SealedCommand) genuine.command()).envelope().toArray();
    Proposal forged =
        new Proposal(genuine.id(), new SealedCommand(Bytes.wrap(withLastBitFlipped(envelope))));
    assertThat(failedAuthentications()).isZero();

    Result result = join(node.embedded().replica().consensus().log().propose(forged));

    assertThatThrownBy(result::orThrow).hasMessageStartingWith("INPUT_MALFORMED");
    assertThat(failedAuthentications()).isOne();
  }

  /// After any crash, MVStore reports that its store is corrupt, and the member rebuilds it.
  @Test
  void a_crash_does_not_count() throws IOException {
    cluster.crashAll();

    node.start();

    assertThat(node.get("key")).isEqualTo(CONTENT);
    assertThat(failedAuthentications()).isZero();
  }

  private long failedAuthentications() {
    return node.embedded().node().metrics().failedAuthentications();
  }

  private static byte[] withLastBitFlipped(byte[] bytes) {
    byte[] flipped = bytes.clone();
    flipped[flipped.length - 1] ^= 1;
    return flipped;
  }
}

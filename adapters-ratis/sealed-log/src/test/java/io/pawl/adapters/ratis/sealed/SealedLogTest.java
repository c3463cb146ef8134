// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import static io.pawl.adapters.ratis.sealed.Faults.assertFault;
import static io.pawl.ports.testkit.Deadline.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.adapters.ratis.sealed.SealedLog.Mode;
import io.pawl.domain.fault.Sentinel;
import io.pawl.ports.Kek;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs a stock Ratis server whose only use of Pawl is the two overrides. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SealedLogTest {
  private static final String SECRET = "unmistakable";
  private static final int MAX_ENTRY_SIZE = 4096;

  private final TestKek kek = new TestKek(1);
  private Path directory;
  private TestGroup group;
  private RaftPeerId member;
  private Application application;

  private static final class Application extends BaseStateMachine {
    private final SealedLog log;
    private final List<String> applied = new CopyOnWriteArrayList<>();

    Application(Kek kek) {
      this.log = SealedLog.of(this, new KekCipher(kek), Mode.REQUIRING);
    }

    @Override
    public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
      return log.sealing(super.startTransaction(request));
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
      applied.add(dataOf(log.opened(transaction)));
      return CompletableFuture.completedFuture(Message.EMPTY);
    }
  }

  @BeforeAll
  void start(@TempDir Path root) throws IOException {
    directory = root;
    group = new TestGroup(root, 1);
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(
        group.properties(), SizeInBytes.valueOf(MAX_ENTRY_SIZE));
    member = group.members().get(0);
    application = new Application(kek);
    group.start(member, application);
  }

  @AfterAll
  void stop() throws IOException {
    group.close();
  }

  private static String dataOf(TransactionContext transaction) {
    return transaction.getLogEntry().getStateMachineLogEntry().getLogData().toStringUtf8();
  }

  private LogEntryProto append(String data) throws IOException {
    return group.division(member).getRaftLog().get(group.write(Message.valueOf(data)));
  }

  private TransactionContext replicated(LogEntryProto entry) {
    return TransactionContext.newBuilder()
        .setServerRole(RaftPeerRole.FOLLOWER)
        .setStateMachine(application)
        .setLogEntry(entry)
        .build();
  }

  @Test
  void entries_are_encrypted_on_disk_and_a_restart_waits_out_a_kek_outage() throws IOException {
    kek.calls.set(0);
    group.write(Message.valueOf(SECRET + 1));
    long last = group.write(Message.valueOf(SECRET + 2));
    List<String> applied = List.copyOf(application.applied);
    assertThat(applied).endsWith(SECRET + 1, SECRET + 2);
    assertThat(kek.calls).hasValue(0);

    application = new Application(kek);
    kek.isAvailable = false;
    kek.calls.set(0);
    try {
      group.start(member, application);
      await(() -> kek.calls.get() >= 2);
      assertThat(application.applied).isEmpty();
    } finally {
      kek.isAvailable = true;
    }

    group.awaitApplied(last);
    assertThat(application.applied).isEqualTo(applied);
    // A running member renames files while they are being searched.
    group.close();
    assertThat(TestGroup.filesContaining(SECRET, directory)).isEmpty();
  }

  @Test
  void an_entry_that_was_moved_or_reassigned_is_not_applied() throws IOException {
    LogEntryProto entry = append(SECRET);
    StateMachineLogEntryProto body = entry.getStateMachineLogEntry();

    assertThat(dataOf(application.log.opened(replicated(entry)))).isEqualTo(SECRET);
    for (LogEntryProto.Builder altered :
        List.of(
            entry.toBuilder().setIndex(entry.getIndex() + 1),
            entry.toBuilder().setTerm(entry.getTerm() + 1),
            entry.toBuilder().setStateMachineLogEntry(body.toBuilder().clearClientId()),
            entry.toBuilder().setStateMachineLogEntry(body.toBuilder().setCallId(-1)))) {
      assertFault(
          () -> application.log.opened(replicated(altered.build())), Sentinel.LOG_ENTRY_ALTERED);
    }
  }

  @Test
  void a_plaintext_entry_is_applied_and_counted_only_during_the_migration() throws IOException {
    LogEntryProto plaintext = application.log.opened(replicated(append(SECRET))).getLogEntry();
    SealedLog migrating = SealedLog.of(application, new KekCipher(kek), Mode.SEALING);

    assertFault(() -> application.log.opened(replicated(plaintext)), Sentinel.LOG_ENTRY_PLAIN);
    assertThat(dataOf(migrating.opened(replicated(plaintext)))).isEqualTo(SECRET);
    String prefix = group.division(member).getMemberId().toString();
    MetricRegistryInfo registry =
        new MetricRegistryInfo(prefix, "ratis", "sealed_log", "Log encryption");
    assertThat(MetricRegistries.global().create(registry).counter("plain").getCount()).isOne();
  }

  @Test
  void the_size_limit_allows_for_the_wrapped_key() throws IOException {
    assertThat(append("x".repeat(MAX_ENTRY_SIZE - 250)).getSerializedSize())
        .isLessThanOrEqualTo(MAX_ENTRY_SIZE);
    assertThatThrownBy(() -> append("x".repeat(MAX_ENTRY_SIZE - 138)))
        .hasMessageContaining("LOG_ENTRY_TOO_LARGE");
  }
}

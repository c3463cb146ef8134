// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a plain Ratis application whose only use of Pawl is the two overrides. */
final class SealedLogTest {
  private static final String SECRET = "unmistakable";
  private static final RaftPeer SELF = RaftPeer.newBuilder().setId("a1").setAddress("").build();
  private static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(3, 4));

  @TempDir Path directory;
  private final FakeCipher cipher = new FakeCipher();
  private Application application;
  private RaftServer server;

  private static final class Application extends BaseStateMachine {
    private final SealedLog log;
    private final List<String> applied = new CopyOnWriteArrayList<>();

    Application(FakeCipher cipher) {
      this.log = SealedLog.of(this, cipher, SealedLog.Mode.REQUIRING);
    }

    @Override
    public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
      return log.sealing(super.startTransaction(request));
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
      LogEntryProto entry = log.opened(transaction).getLogEntry();
      applied.add(entry.getStateMachineLogEntry().getLogData().toStringUtf8());
      return CompletableFuture.completedFuture(Message.EMPTY);
    }
  }

  @BeforeEach
  void start() throws IOException, InterruptedException {
    RaftProperties properties = new RaftProperties();
    GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
    GrpcConfigKeys.Server.setPort(properties, 0);
    RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
    application = new Application(cipher);
    server =
        RaftServer.newBuilder()
            .setServerId(SELF.getId())
            .setGroup(RaftGroup.valueOf(GROUP, SELF))
            .setProperties(properties)
            .setStateMachine(application)
            .setOption(RaftStorage.StartupOption.RECOVER)
            .build();
    server.start();
    while (!server.getDivision(GROUP).getInfo().isLeaderReady()) {
      TimeUnit.MILLISECONDS.sleep(5);
    }
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
  }

  private RaftClientReply append(String message) throws IOException {
    return ((RaftClientAsynchronousProtocol) server.getDivision(GROUP))
        .submitClientRequestAsync(
            RaftClientRequest.newBuilder()
                .setClientId(ClientId.randomId())
                .setServerId(SELF.getId())
                .setGroupId(GROUP)
                .setCallId(CallId.getAndIncrement())
                .setMessage(Message.valueOf(message))
                .setType(RaftClientRequest.writeRequestType())
                .build())
        .join();
  }

  @Test
  void entries_are_encrypted_on_disk_and_applied_as_plaintext_across_a_restart()
      throws IOException, InterruptedException {
    append(SECRET + 1);
    append(SECRET + 2);
    assertThat(application.applied).containsExactly(SECRET + 1, SECRET + 2);

    stop();
    start();

    assertThat(application.applied).containsExactly(SECRET + 1, SECRET + 2);
    try (Stream<Path> files = Files.walk(directory).filter(Files::isRegularFile)) {
      for (Path file : files.toList()) {
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain(SECRET);
      }
    }
  }

  @Test
  void an_entry_moved_to_another_index_fails_to_decrypt() throws IOException {
    long index = append(SECRET).getLogIndex();
    LogEntryProto entry = server.getDivision(GROUP).getRaftLog().get(index);
    LogEntryProto moved = entry.toBuilder().setIndex(index + 1).build();

    assertThatThrownBy(
            () ->
                application.applyTransaction(
                    TransactionContext.newBuilder()
                        .setServerRole(RaftPeerRole.FOLLOWER)
                        .setStateMachine(application)
                        .setLogEntry(moved)
                        .build()))
        .isInstanceOfSatisfying(
            Fault.class,
            fault -> assertThat(fault.sentinel()).isEqualTo(Sentinel.LOG_ENTRY_ALTERED));
  }

  @Test
  void without_a_session_clients_are_told_to_retry() throws IOException {
    cipher.canSeal = false;
    assertThat(append(SECRET).getException()).isInstanceOf(LeaderNotReadyException.class);

    cipher.canSeal = true;
    assertThat(append(SECRET).isSuccess()).isTrue();
    assertThat(application.applied).containsExactly(SECRET);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.adapters.ratis.patches.RatisPatches;
import io.pawl.adapters.ratis.sealed.Link;
import io.pawl.adapters.ratis.sealed.SealedLog;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

/** {@link RatisLogTest} covers a running member that waits for a key. */
final class SealedLogTest {
  private static final RaftGroupId GROUP = TestCluster.GROUP;
  private static final ByteString SECRET = ByteString.copyFromUtf8("unmistakable");

  private final FakeCipher cipher = new FakeCipher();
  private final SealedLog log = new SealedLog(GROUP, cipher, () -> false);
  private final TransactionContext proposed =
      TransactionContext.newBuilder()
          .setStateMachine(new BaseStateMachine())
          .setClientRequest(
              RaftClientRequest.newBuilder()
                  .setClientId(ClientId.randomId())
                  .setServerId(RaftPeerId.valueOf("n1"))
                  .setGroupId(GROUP)
                  .setType(RaftClientRequest.writeRequestType())
                  .build())
          .setLogData(SECRET)
          .build();
  private final TransactionContext sealing =
      RatisPatches.storingAs(proposed, entry -> log.seal(entry, Link.NONE, cipher::seal));
  private final LogEntryProto stored = sealing.initLogEntry(3, 5);

  private static TransactionContext replicated(LogEntryProto entry) {
    return TransactionContext.newBuilder()
        .setStateMachine(new BaseStateMachine())
        .setLogEntry(entry)
        .build();
  }

  @Test
  void the_log_gets_ciphertext_while_leader_and_follower_apply_plaintext() {
    assertThat(stored.toByteString().toStringUtf8()).doesNotContain(SECRET.toStringUtf8());
    assertThat(log.open(proposed)).isEqualTo(SECRET);
    assertThat(log.open(replicated(stored))).isEqualTo(SECRET);
  }

  @Test
  void the_log_cannot_read_the_plaintext_from_the_transaction() {
    assertThatThrownBy(sealing::getLogEntry).hasMessageContaining("could expose plaintext");
  }

  @Test
  void an_entry_that_was_moved_or_reassigned_is_not_applied() {
    StateMachineLogEntryProto body = stored.getStateMachineLogEntry();

    for (LogEntryProto.Builder altered :
        List.of(
            stored.toBuilder().setIndex(stored.getIndex() + 1),
            stored.toBuilder().setTerm(stored.getTerm() + 1),
            stored.toBuilder().setStateMachineLogEntry(body.toBuilder().clearClientId()),
            stored.toBuilder().setStateMachineLogEntry(body.toBuilder().setCallId(-1)))) {
      assertThatThrownBy(() -> log.open(replicated(altered.build())))
          .hasMessageStartingWith("LOG_ENTRY_ALTERED");
    }
  }

  @Test
  void a_link_is_stored_as_documented() {
    LogEntryProto linked = new Link(1, new Link.Parent(2, 3, 4, 5)).addTo(stored);

    assertThat(linked.getUnknownFields().getField(20_547).getLengthDelimitedList())
        .containsExactly(ByteString.fromHex("%016x".repeat(5).formatted(1, 2, 3, 4, 5)));
  }

  @Test
  void an_entry_of_another_group_is_not_applied() {
    SealedLog other = new SealedLog(RaftGroupId.randomId(), cipher, () -> false);

    assertThatThrownBy(() -> other.open(replicated(stored)))
        .hasMessageStartingWith("LOG_ENTRY_ALTERED");
  }

  @Test
  void a_plaintext_entry_is_not_applied() {
    assertThatThrownBy(() -> log.open(replicated(proposed.getLogEntry())))
        .hasMessageStartingWith("LOG_ENTRY_ALTERED");
  }

  @Test
  void a_shutdown_ends_the_wait_for_a_key() {
    SealedLog closing = new SealedLog(GROUP, cipher, () -> cipher.failedOpens.get() == 2);
    cipher.hasKey = false;

    assertThatThrownBy(() -> closing.open(replicated(stored)))
        .hasMessageStartingWith("KEK_MISMATCH");
    assertThat(cipher.failedOpens).hasValue(2);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.adapters.ratis.authentication.AuthenticatedLog;
import io.pawl.adapters.ratis.authentication.EntryMac;
import io.pawl.adapters.ratis.authentication.Link;
import io.pawl.adapters.ratis.patches.RatisPatches;
import io.pawl.adapters.ratis.transport.MessageLimits;
import io.pawl.ports.log.ReplicatedLog;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

/// [RatisLogTest] covers a running member that waits for a key.
final class AuthenticatedLogTest {
  private static final RaftGroupId GROUP = TestCluster.GROUP;
  private static final ByteString DATA = ByteString.copyFromUtf8("proposals");

  private final FakeCipher cipher = new FakeCipher();
  private final AuthenticatedLog log = new AuthenticatedLog(GROUP, cipher, () -> false);
  private final TransactionContext proposed = LinkedHistory.proposed(DATA);
  private final TransactionContext appending =
      RatisPatches.storingAs(
          proposed, entry -> log.withMac(entry, Link.NONE, cipher.mac(List.of())));
  private final LogEntryProto stored = appending.initLogEntry(3, 5);

  private static TransactionContext replicated(LogEntryProto entry) {
    return TransactionContext.newBuilder()
        .setStateMachine(new BaseStateMachine())
        .setLogEntry(entry)
        .build();
  }

  @Test
  void the_log_gets_a_mac_while_leader_and_follower_apply_the_data_without_it() {
    assertThat(stored).matches(EntryMac::isPresent);
    assertThat(log.verify(proposed)).isEqualTo(DATA);
    assertThat(log.verify(replicated(stored))).isEqualTo(DATA);
  }

  @Test
  void the_log_cannot_get_the_entry_without_its_mac() {
    assertThatThrownBy(appending::getLogEntry).hasMessageContaining("without its MAC");
  }

  /// Ratis would store a longer entry, and then fail to read it back (RATIS-2717).
  @Test
  void the_largest_entry_is_within_the_limit_even_with_its_length_and_checksum() {
    long max = Long.MAX_VALUE;
    ByteString data = ByteString.copyFrom(new byte[ReplicatedLog.MAX_PROPOSAL_BYTES]);
    LogEntryProto largest =
        log.withMac(
            LinkedHistory.proposed(data).initLogEntry(max, max),
            new Link(max, new Link.Parent(max, max, max, max)),
            cipher.mac(List.of()));

    assertThat(largest.getSerializedSize() + 2 * Integer.BYTES)
        .isLessThanOrEqualTo(MessageLimits.MAX_ENTRY_BYTES);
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
      assertThatThrownBy(() -> log.verify(replicated(altered.build())))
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
    AuthenticatedLog other = new AuthenticatedLog(RaftGroupId.randomId(), cipher, () -> false);

    assertThatThrownBy(() -> other.verify(replicated(stored)))
        .hasMessageStartingWith("LOG_ENTRY_ALTERED");
  }

  @Test
  void an_entry_without_a_mac_is_not_applied() {
    assertThatThrownBy(() -> log.verify(replicated(proposed.getLogEntry())))
        .hasMessageStartingWith("LOG_ENTRY_ALTERED");
  }

  @Test
  void a_shutdown_ends_the_wait_for_a_key() {
    AuthenticatedLog closing =
        new AuthenticatedLog(GROUP, cipher, () -> cipher.failedVerifications.get() == 2);
    cipher.hasKey = false;

    assertThatThrownBy(() -> closing.verify(replicated(stored)))
        .hasMessageStartingWith("KEK_MISMATCH");
    assertThat(cipher.failedVerifications).hasValue(2);
  }
}

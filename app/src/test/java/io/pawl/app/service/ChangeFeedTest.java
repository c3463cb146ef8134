// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.app.service.values.ChangeFeed;
import io.pawl.app.service.values.Edit;
import io.pawl.domain.Command;
import io.pawl.domain.Command.ChangeAccess;
import io.pawl.domain.Proposal;
import io.pawl.domain.RequestId;
import io.pawl.domain.StateMachine;
import io.pawl.domain.access.AccessChange;
import io.pawl.domain.access.Rule;
import io.pawl.domain.access.Rule.Level;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.value.ValueChange.Delete;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.wire.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ChangeFeedTest {
  private final ScriptedFollower follower = new ScriptedFollower();
  private final InMemoryMember member = follower.member;
  private final ChangeFeed feed;

  ChangeFeedTest() {
    follower.commitElsewhere(
        new ChangeAccess(new AccessChange.Allow("bob", new Rule(Level.READ, "app/"))));
    feed =
        InMemoryMember.resultOf(
            follower.run(
                InMemoryMember.certificate("bob"), member.reads.watch("app/", Optional.empty())));
  }

  @Test
  void a_batch_contains_only_changes_under_the_prefix() {
    put("app/a");
    put("other/a");

    assertThat(nextBatch().events())
        .extracting(event -> event.value().name().value())
        .containsExactly("app/a");
    assertThat(nextBatch().events()).isEmpty();
  }

  @Test
  void no_change_is_delivered_after_the_principal_is_denied() {
    follower.commitElsewhere(new ChangeAccess(new AccessChange.Deny("bob")));
    put("app/a");

    assertThatThrownBy(this::nextBatch).hasMessageContaining("NOT_PERMITTED");
    assertThat(member.auditLog)
        .map(record -> record.operation() + " " + record.outcome())
        .endsWith("value.watch NOT_PERMITTED");
  }

  @Test
  void a_feed_ends_when_its_member_loses_the_quorum() {
    follower.hasQuorum = false;

    assertThatThrownBy(this::nextBatch).hasMessageContaining("NO_LEADER");
  }

  @Test
  void a_client_that_falls_too_far_behind_gets_an_error_instead_of_a_gap() {
    Command refused =
        new Command.Write(0, List.of(new Delete(new ValueName("none"), Condition.NONE, false)));
    follower.commit(
        LongStream.rangeClosed(0, StateMachine.CHANGE_RETENTION)
            .mapToObj(i -> new Proposal(new RequestId(0, 0, i), refused))
            .toList());
    follower.catchUp();

    assertThatThrownBy(this::nextBatch).hasMessageContaining("CHANGES_FORGOTTEN");
  }

  private ChangeFeed.Batch nextBatch() {
    return follower.await(feed.next());
  }

  private void put(String name) {
    follower.succeed(
        member.writes.put(new Edit.Store(new ValueName(name), Condition.NONE, "", Bytes.EMPTY)));
    follower.catchUp();
  }
}

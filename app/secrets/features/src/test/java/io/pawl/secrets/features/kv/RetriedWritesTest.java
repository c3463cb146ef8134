// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv;

import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.kv.ValueFixtures.path;
import static io.pawl.secrets.server.InMemoryMember.OPERATOR;
import static io.pawl.secrets.server.ScriptedFollower.assertFails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.Result;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.kv.service.Edit;
import io.pawl.secrets.features.kv.service.ValuePath;
import io.pawl.secrets.features.kv.service.ValueReads;
import io.pawl.secrets.features.kv.service.ValueWrites;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.pipeline.Outcome;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Retries the writes of values on a lagging follower. */
final class RetriedWritesTest {
  private static final ValuePath NAME = path("app/db");
  private static final Optional<String> KEY = Optional.of("1-0123456789");

  private final ScriptedFollower follower = new ScriptedFollower(List.of(KV));
  private final ValueReads reads = follower.member.server.require(ValueReads.class);
  private final ValueWrites writes = follower.member.server.require(ValueWrites.class);

  RetriedWritesTest() {
    follower.succeed(put("first"));
    follower.catchUp();
  }

  @Test
  void a_write_whose_response_is_lost_takes_effect_once() {
    follower.loseNextResponse(() -> {});
    assertThat(follower.succeed(put("second")).version()).isEqualTo(2);

    follower.loseNextResponse(() -> {});
    Bytes third = Bytes.utf8("third");
    assertThat(
            follower
                .succeed(writes.putIfVersion(NAME, Optional.of(2L), "", third))
                .written()
                .version())
        .isEqualTo(3);

    follower.loseNextResponse(() -> {});
    follower.succeed(writes.update(NAME, Optional.empty(), "", old -> old.concat(Bytes.utf8("!"))));
    assertThat(read()).isEqualTo("third!");
  }

  @Test
  void a_replayed_conflict_does_not_mask_a_later_attempt_that_may_have_committed() {
    follower.script.add(
        proposal -> {
          follower.succeed(put("second"));
          return follower.commit(proposal);
        });
    follower.script.add(follower::commit);
    follower.script.add(inFlight -> new Result.Unknown());
    follower.script.add(
        retry -> {
          follower.hasQuorum = false;
          return new Result.Refused(LogError.NO_LEADER, "");
        });

    assertFails(
        follower.run(OPERATOR, writes.update(NAME, Optional.empty(), "", old -> old)),
        CoreError.OUTCOME_UNKNOWN);
  }

  @Test
  void a_replayed_conflict_does_not_reveal_the_etag_to_a_caller_that_may_not_read() {
    follower.commitElsewhere(
        AccessFixtures.ownPolicy("app", List.of(Rule.of("*", Capability.UPDATE))));
    follower.script.add(
        proposal -> {
          follower.succeed(put("second"));
          return follower.commit(proposal);
        });

    for (int attempt = 0; attempt < 2; attempt++) {
      Outcome<?> conflict =
          follower.run(
              InMemoryMember.certificate("app"),
              KEY,
              0,
              () -> writes.putIfVersion(NAME, Optional.of(1L), "", Bytes.EMPTY));
      assertThatThrownBy(conflict::orThrow).hasMessageContaining("A precondition does not hold.");
    }
  }

  private Operation<ValueWrites.Written> put(String plaintext) {
    return writes.put(new Edit.Store(NAME, Condition.NONE, "", Bytes.utf8(plaintext)));
  }

  private String read() {
    return follower
        .succeed(reads.get(NAME, 0))
        .plaintext()
        .flatMap(Bytes::decodeUtf8)
        .orElseThrow();
  }
}

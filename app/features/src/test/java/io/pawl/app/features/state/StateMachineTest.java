// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.state;

import static io.pawl.app.features.TestFeatures.CATALOG;
import static io.pawl.app.features.kv.ValueFixtures.put;
import static io.pawl.app.features.kv.ValueFixtures.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.api.error.KvError;
import io.pawl.app.features.kv.state.ChangeTable;
import io.pawl.app.features.kv.state.ChangeTable.ChangeSet;
import io.pawl.app.features.kv.state.ChangedValue;
import io.pawl.app.features.kv.state.ValueChange;
import io.pawl.app.features.kv.state.ValueChange.Condition;
import io.pawl.app.features.kv.state.ValueName;
import io.pawl.app.features.kv.state.Write;
import io.pawl.app.server.state.TestState;
import io.pawl.app.server.state.policy.Policy;
import io.pawl.app.server.state.policy.PolicyChange;
import io.pawl.app.server.state.policy.PolicyName;
import io.pawl.app.server.state.token.Token;
import io.pawl.app.server.state.token.TokenChange;
import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.log.Result.Refused;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.registry.KeyChange;
import io.pawl.domain.row.Page;
import io.pawl.domain.wire.Bytes;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.domains.Domain;
import org.junit.jupiter.api.Test;

/**
 * What {@link StateMachineProperties} cannot reach or does not specify: cleanup, admission and
 * independence from the environment.
 */
@Domain(FeatureArbitraries.class)
class StateMachineTest {

  @Property
  void the_state_does_not_depend_on_the_locale_or_the_time_zone(
      @ForAll @Size(40) List<Command> commands) {
    Map<Bytes, Bytes> expected = rowsAfter(commands);
    Locale locale = Locale.getDefault();
    TimeZone zone = TimeZone.getDefault();
    try {
      TimeZone.setDefault(TimeZone.getTimeZone("Asia/Kathmandu"));
      for (String other : List.of("ar-EG-u-nu-arab", "th-TH-u-nu-thai", "tr-TR")) {
        Locale.setDefault(Locale.forLanguageTag(other));
        assertThat(rowsAfter(commands)).as(other).isEqualTo(expected);
      }
    } finally {
      Locale.setDefault(locale);
      TimeZone.setDefault(zone);
    }
  }

  private static Map<Bytes, Bytes> rowsAfter(List<Command> commands) {
    TestState state = TestState.bootstrapped(CATALOG);
    state.execute(SignOnFixtures.UPGRADE);
    commands.forEach(state::execute);
    return state.rows();
  }

  @Test
  void an_etag_mismatch_names_the_value_and_both_etags() {
    TestState state = TestState.bootstrapped(CATALOG);
    state.execute(write(put("a")));

    assertThat(
            state.execute(
                write(new ValueChange.Delete(new ValueName("a"), new Condition(1), false))))
        .isEqualTo(new Refused(KvError.VERSION_MISMATCH, "a has ETag \"2\", not \"1\"."));
  }

  @Test
  void changes_are_listed_after_a_revision_and_up_to_a_limit() {
    TestState state = TestState.bootstrapped(CATALOG);
    Stream.of("a", "b", "c").forEach(name -> state.execute(write(put(name))));

    assertThat(ChangeTable.after(state.view(), 2).items())
        .startsWith(new ChangeSet(3, List.of(new ChangedValue(new ValueName("b"), 1, false))));
  }

  @Test
  void cleanup_keeps_the_changes_of_the_last_100_000_revisions() {
    TestState state = TestState.bootstrapped(CATALOG);
    for (long revision : List.of(2L, 1000L, 1001L, ChangeTable.RETENTION + 1000)) {
      state.skipTo(revision - 1);
      state.execute(write(put("a")));
    }

    assertThat(ChangeTable.after(state.view(), 0).items())
        .extracting(ChangeSet::revision)
        .containsExactly(1001L, ChangeTable.RETENTION + 1000);
  }

  @Test
  void a_restore_drops_more_than_a_page_of_tokens() {
    TestState state = TestState.bootstrapped(CATALOG);
    for (int i = 0; i <= Page.MAX_ITEMS; i++) {
      state.execute(TestState.create(TestState.token(i, 10, Optional.empty())));
    }

    state.restore(newKeys(9, 10), new ClusterId(1, 2), false);

    assertThat(state.rows("!token")).isEmpty();
  }

  @Test
  void only_a_purge_that_would_succeed_removes_rows() {
    TestState state = TestState.bootstrapped(CATALOG);
    state.execute(write(put("a")));
    ValueName name = new ValueName("a");
    Predicate<ValueChange> removesRows =
        change ->
            StateMachine.dryRun(state.view(), new Write(0, List.of(change)))
                .writes()
                .containsValue(Optional.empty());

    assertThat(removesRows).accepts(new ValueChange.Delete(name, Condition.NONE, true));
    assertThat(
            List.<ValueChange>of(
                new ValueChange.Delete(name, Condition.NONE, false),
                new ValueChange.Delete(name, new Condition(1), true),
                new ValueChange.Delete(new ValueName("missing"), Condition.NONE, true)))
        .noneMatch(removesRows);
  }

  @Test
  void only_commands_that_withdraw_access_are_revocations() {
    Token token = TestState.token(0, 0, Optional.empty());

    assertThat(
            List.of(
                new TokenChange.Revoke(token.digest()),
                new PolicyChange.Put(
                    Policy.of(PolicyName.ownedBy("app"), List.of(Policy.DENY_ALL))),
                new PolicyChange.Delete(new PolicyName("app"))))
        .allMatch(StateMachineTest::isRevocation);
    assertThat(List.of(TestState.create(token), new PolicyChange.Put(Policy.DEFAULT)))
        .noneMatch(StateMachineTest::isRevocation);
  }

  @Test
  void commands_that_are_expensive_to_apply_say_so() {
    List<ValueChange> puts =
        IntStream.range(0, 1000).<ValueChange>mapToObj(n -> put("v" + n)).toList();

    assertThat(
            List.of(
                new Write(0, puts),
                new Write(0, List.of(new ValueChange.Undo(new ValueName("a"), Condition.NONE))),
                new TokenChange.Sweep(0, Collections.nCopies(500, Token.digestOf(""))),
                TransitFixtures.deleteKey(),
                TransitFixtures.setMinimums(1, 1, 1)))
        .allMatch(command -> command.applyWeight() >= 500 << 10);
    assertThat(new Write(0, puts.subList(0, 1)).applyWeight()).isEqualTo(1 << 10);
  }

  private static boolean isRevocation(Command command) {
    return command.priority().bypassesFullQueue();
  }

  private static KeyChange.Bootstrap newKeys(long storage, long raft) {
    return new KeyChange.Bootstrap(
        KeyFixtures.TIME,
        KeyFixtures.key(new DekId(storage)),
        KeyFixtures.key(new DekId(raft)),
        List.of());
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.Result.Done;
import io.pawl.domain.Result.Refused;
import io.pawl.domain.arbitrary.EncryptionDomain;
import io.pawl.domain.arbitrary.PlainEnvelope;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.value.ValueChange;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.value.ValueChange.Put;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.domains.Domain;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import net.jqwik.api.statistics.StatisticsReport.StatisticsReportMode;
import org.junit.jupiter.api.Test;

@Domain(EncryptionDomain.class)
class StateMachineTest {
  private static final int REQUESTS = 40;

  /** A retry may share an entry with the first attempt, or come after a snapshot. */
  @Property
  void a_request_takes_effect_once_however_often_and_in_whatever_entries_it_arrives(
      @ForAll @Size(REQUESTS) List<Command> commands, @ForAll @Size(REQUESTS) List<Byte> numbers) {
    TestState once = TestState.founded();
    TestState often = TestState.founded();
    List<Proposal> requests = new ArrayList<>();
    List<Result> results = new ArrayList<>();
    List<Proposal> entry = new ArrayList<>();
    List<Result> expected = new ArrayList<>();
    for (int i = 0; i < REQUESTS; i++) {
      requests.add(new Proposal(new RequestId(0, 0, i), commands.get(i)));
      results.add(once.apply(requests.subList(i, i + 1)).get(0));
      entry.add(requests.get(i));
      expected.add(results.get(i));
      int retried = Math.floorMod(numbers.get(i), i + 1);
      if (isRemembered(results.get(retried))) {
        entry.add(requests.get(retried));
        expected.add(results.get(retried));
      }
      if (numbers.get(i) % 3 == 0 || i == REQUESTS - 1) {
        assertThat(often.apply(entry)).isEqualTo(expected);
        often = often.copy();
        entry.clear();
        expected.clear();
      }
    }
    assertThat(often.rows()).isEqualTo(once.rows());
  }

  @Property
  @StatisticsReport(StatisticsReportMode.OFF)
  void a_refused_request_changes_only_its_result_and_the_revision(
      @ForAll @Size(REQUESTS) List<Command> commands) {
    TestState state = TestState.founded();
    for (Command command : commands) {
      Map<Bytes, Bytes> before = withoutBookkeeping(state);
      long revision = state.view().revision();
      int results = state.rows("!result|").size();

      Result result = state.make(command);

      int remembered = isRemembered(result) ? 1 : 0;
      assertThat(state.view().revision()).isEqualTo(revision + remembered);
      assertThat(state.rows("!result|")).hasSize(results + remembered);
      if (result instanceof Refused) {
        assertThat(withoutBookkeeping(state)).isEqualTo(before);
      }
      Statistics.label("refused").collect(result instanceof Refused);
    }
    Statistics.label("refused")
        .coverage(
            coverage -> {
              coverage.check(true).percentage(share -> share > 10);
              coverage.check(false).percentage(share -> share > 10);
            });
  }

  private static boolean isRemembered(Result result) {
    return !(result instanceof Refused refused && refused.sentinel() == Sentinel.KEY_REPLACED);
  }

  private static Map<Bytes, Bytes> withoutBookkeeping(TestState state) {
    Map<Bytes, Bytes> rows = state.rows();
    rows.keySet().removeAll(state.rows("!result|").keySet());
    rows.keySet().removeAll(state.rows("!revision").keySet());
    return rows;
  }

  /** A member in another country must store the same bytes, those of refusals included. */
  @Property
  void the_state_does_not_depend_on_the_locale_and_the_time_zone(
      @ForAll @Size(REQUESTS) List<Command> commands) {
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
    TestState state = TestState.founded();
    commands.forEach(state::make);
    return state.rows();
  }

  @Test
  void a_request_is_remembered_for_a_million_others_and_then_refused() {
    TestState state = TestState.founded();
    Proposal request = put(new RequestId(1, 2, 3), TestState.STORAGE);
    List<Result> first = state.apply(List.of(request));
    assertThat(first).containsExactly(new Done(2, 1));

    state.continueAt(1 + StateMachine.RESULT_RETENTION);
    assertThat(state.apply(List.of(request))).isEqualTo(first);

    state.continueAt(2 + StateMachine.RESULT_RETENTION);
    Map<Bytes, Bytes> before = state.rows();
    for (Proposal late : List.of(request, put(new RequestId(1, 2, 4), TestState.STORAGE))) {
      assertThat(state.apply(List.of(late)))
          .containsExactly(
              new Refused(
                  Sentinel.REQUEST_FORGOTTEN, "Results from revision 1 are no longer retained."));
    }
    assertThat(state.rows()).isEqualTo(before);
  }

  @Test
  void a_request_cannot_name_a_revision_that_does_not_exist_yet() {
    TestState state = TestState.founded();
    Map<Bytes, Bytes> before = state.rows();

    assertThat(state.apply(List.of(put(new RequestId(2, 2, 3), TestState.STORAGE))))
        .containsExactly(
            new Refused(
                Sentinel.INPUT_MALFORMED,
                "The idempotency key refers to revision 2, but the latest is 1."));
    assertThat(state.rows()).isEqualTo(before);
  }

  /** The leader seals the value again, and the caller's retry still counts as the same request. */
  @Test
  void a_value_that_was_sealed_under_a_replaced_key_can_be_sent_again_with_the_same_id() {
    TestState state = TestState.founded();
    state.make(TestState.rotation(Purpose.STORAGE, new DekId(9)));
    RequestId id = new RequestId(0, 2, 3);
    Map<Bytes, Bytes> before = state.rows();

    assertThat(state.apply(List.of(put(id, TestState.STORAGE))))
        .containsExactly(
            new Refused(Sentinel.KEY_REPLACED, "Encrypted under key 7, but key 9 is active."));
    assertThat(state.rows()).isEqualTo(before);
    assertThat(state.apply(List.of(put(id, new DekId(9))))).containsExactly(new Done(3, 1));
  }

  /** The worst case: a thousand ids name the same revision, until it is forgotten. */
  @Test
  void results_are_removed_when_no_retry_can_ask_for_them() {
    TestState state = new TestState();
    state.continueAt(StateMachine.RESULT_RETENTION);
    Command refused = new Command.Register(TestState.registration(TestState.STORAGE, 1));
    long requests = 0;
    while (requests < 20_000) {
      List<Proposal> entry = new ArrayList<>();
      for (int i = 0; i < 7; i++) {
        long digest = requests * 0x9e37_79b9_7f4a_7c15L;
        entry.add(new Proposal(new RequestId(requests / 1000 * 1000 + 999, digest, 0), refused));
        requests++;
      }
      state.apply(entry);
    }

    List<Long> named =
        state.rows("!result|").keySet().stream()
            .map(key -> Long.parseLong(key.suffix(8).prefix(8).toHex(), 16))
            .toList();
    assertThat(named).hasSizeLessThan(3000).allMatch(revision -> revision >= 18_000);
  }

  private static Proposal put(RequestId id, DekId key) {
    ValueChange put =
        new Put(new ValueName("a"), Condition.NONE, "", PlainEnvelope.of(key, Bytes.EMPTY));
    return new Proposal(id, new Command.Write(5, List.of(put)));
  }
}

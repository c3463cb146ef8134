// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.common.base.Strings;
import io.pawl.domain.ChangeTable.ChangeSet;
import io.pawl.domain.Result.Done;
import io.pawl.domain.Result.Refused;
import io.pawl.domain.ValuesModel.Version;
import io.pawl.domain.arbitrary.PlainEnvelope;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.value.ChangedValue;
import io.pawl.domain.value.ValueChange;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.value.ValueChange.Delete;
import io.pawl.domain.value.ValueChange.Mark;
import io.pawl.domain.value.ValueChange.Put;
import io.pawl.domain.value.ValueChange.Reseal;
import io.pawl.domain.value.ValueChange.Undo;
import io.pawl.domain.value.ValueHistory;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.value.ValueVersion;
import io.pawl.domain.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import net.jqwik.api.statistics.StatisticsReport.StatisticsReportMode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ValuesTest {
  private static final ValueName A = new ValueName("a");

  /** What a step does. The state decides on the details, so that many steps succeed. */
  enum Kind {
    PUT,
    PUT_UNDER_FIRST_KEY,
    DELETE,
    DELETE_WITH_HISTORY,
    UNDO,
    MARK,
    RESEAL,
    ROTATE
  }

  /**
   * A change that a caller asks for.
   *
   * @param condition 0: the value is as the caller knows it. 1: there is no value. Else, none
   * @param number chooses a text, and an older version
   */
  record Step(Kind kind, ValueName name, int condition, int number) {}

  /** Each request has some steps, which take effect together or not at all. */
  @Property
  @StatisticsReport(StatisticsReportMode.OFF)
  void values_are_lists_of_versions(@ForAll("requests") List<List<Step>> requests) {
    TestState state = TestState.founded();
    ValuesModel model = new ValuesModel(TestState.STORAGE);
    for (List<Step> request : requests) {
      long revision = state.view().revision() + 1;
      Result result;
      if (request.get(0).kind() == Kind.ROTATE) {
        DekId next = new DekId(100 + revision);
        result = state.make(TestState.rotation(Purpose.STORAGE, next));
        model.rotate(next);
      } else {
        List<ValueChange> changes = request.stream().map(step -> change(step, model)).toList();
        result = state.write(changes.toArray(ValueChange[]::new));
        assertThat(kindOf(result)).isEqualTo(model.change(changes, revision));
      }

      assertThat(valuesOf(state.view())).isEqualTo(model.values());
      assertThat(state.view().values().versionsByKey()).isEqualTo(model.textsByKey());
      assertThat(state.rows("!text|"))
          .hasSize((int) model.versions().filter(Version::hasText).count());
      Statistics.label("result").collect(result instanceof Done);
    }
    Statistics.label("forgotten")
        .collect(model.values().values().stream().anyMatch(all -> all.get(0).number() > 1));
    Statistics.label("result").coverage(it -> it.check(true).percentage(share -> share > 30));
    Statistics.label("forgotten").coverage(it -> it.check(true).percentage(share -> share > 5));
  }

  @Provide
  Arbitrary<List<List<Step>>> requests() {
    Arbitrary<List<Step>> several =
        steps(
                Tuple.of(10, Kind.PUT),
                Tuple.of(1, Kind.PUT_UNDER_FIRST_KEY),
                Tuple.of(1, Kind.DELETE),
                Tuple.of(1, Kind.DELETE_WITH_HISTORY),
                Tuple.of(2, Kind.MARK),
                Tuple.of(3, Kind.RESEAL))
            .list()
            .uniqueElements(step -> step.kind() == Kind.RESEAL ? step : step.name())
            .ofMinSize(1)
            .ofMaxSize(3);
    Arbitrary<List<Step>> alone =
        steps(Tuple.of(3, Kind.UNDO), Tuple.of(1, Kind.ROTATE)).map(List::of);
    return Arbitraries.frequencyOf(Tuple.of(4, several), Tuple.of(1, alone)).list().ofSize(50);
  }

  @SafeVarargs
  @SuppressWarnings("varargs")
  private static Arbitrary<Step> steps(Tuple.Tuple2<Integer, Kind>... kinds) {
    return Combinators.combine(
            Arbitraries.frequency(kinds),
            Arbitraries.of("a", "b", "ab").map(ValueName::new),
            Arbitraries.frequency(Tuple.of(3, 0), Tuple.of(1, 1), Tuple.of(10, 2)),
            Arbitraries.integers().between(0, 9))
        .as(Step::new);
  }

  private static ValueChange change(Step step, ValuesModel model) {
    List<Version> versions = model.values().getOrDefault(step.name(), List.of());
    Condition condition =
        step.condition() == 0
            ? new Condition(model.etag(step.name()))
            : step.condition() == 1 ? Condition.ABSENT : Condition.NONE;
    return switch (step.kind()) {
      case PUT_UNDER_FIRST_KEY ->
          new Put(step.name(), condition, "", sealed(TestState.STORAGE, "text " + step.number()));
      case DELETE, DELETE_WITH_HISTORY ->
          new Delete(step.name(), condition, step.kind() == Kind.DELETE_WITH_HISTORY);
      case UNDO -> new Undo(step.name(), condition);
      case MARK -> {
        Mark.Kind[] kinds = Mark.Kind.values();
        yield new Mark(
            step.name(),
            kinds[step.number() % kinds.length],
            versions.stream()
                .map(Version::number)
                .filter(n -> n % 4 != step.number() % 4)
                .toList());
      }
      case RESEAL -> {
        Version version =
            versions.isEmpty()
                ? new Version(1, 1, "", false, TestState.STORAGE)
                : versions.get(step.number() % versions.size());
        long revision = version.revision() - (step.number() == 9 ? 1 : 0);
        yield new Reseal(
            step.name(),
            version.number(),
            revision,
            sealed(model.active(), Strings.nullToEmpty(version.text())));
      }
      case PUT, ROTATE ->
          new Put(step.name(), condition, "", sealed(model.active(), "text " + step.number()));
    };
  }

  private static String kindOf(Result result) {
    return result instanceof Refused refused
        ? refused.sentinel().name()
        : "version " + ((Done) result).version();
  }

  private static Map<ValueName, List<Version>> valuesOf(State tables) {
    return tables.values().list("", "", 100).stream()
        .collect(
            Collectors.toMap(
                ValueTable.Listed::name,
                listed ->
                    listed.history().versions().stream()
                        .map(
                            version ->
                                new Version(
                                    version.number(),
                                    version.revision(),
                                    text(tables, listed.name(), version),
                                    version.deleted(),
                                    version.key()))
                        .toList(),
                (one, other) -> one,
                TreeMap::new));
  }

  private static @Nullable String text(State tables, ValueName name, ValueVersion version) {
    Optional<Bytes> text = tables.values().envelope(name, version).map(PlainEnvelope::textOf);
    text.ifPresent(bytes -> assertThat(version.length()).isEqualTo(bytes.length()));
    assertThat(text.isPresent()).isNotEqualTo(version.destroyed());
    return text.map(bytes -> new String(bytes.toArray(), StandardCharsets.UTF_8)).orElse(null);
  }

  @Test
  void a_value_keeps_ten_versions_and_frees_all_when_it_is_removed() {
    TestState state = TestState.founded();
    Map<Bytes, Bytes> before = withoutBookkeeping(state);
    for (int i = 0; i < 12; i++) {
      assertThat(state.write(put("a", "text"))).isEqualTo(new Done(2 + i, 1 + i));
    }
    assertThat(state.view().values().history(A).map(ValueHistory::versions))
        .hasValueSatisfying(versions -> assertThat(versions).hasSize(10));
    assertThat(state.rows("!text|")).hasSize(10);

    assertThat(state.write(new Delete(A, Condition.NONE, true))).isEqualTo(new Done(14, 12));

    assertThat(withoutBookkeeping(state)).isEqualTo(before);
    assertThat(state.write(put("a", "text"))).as("a new ETag").isEqualTo(new Done(15, 1));
  }

  /** The bookkeeping is limited by the number of requests, and not by their size. */
  private static Map<Bytes, Bytes> withoutBookkeeping(TestState state) {
    Map<Bytes, Bytes> rows = state.rows();
    Stream.of("!result|", "!change|", "!revision")
        .forEach(table -> rows.keySet().removeAll(state.rows(table).keySet()));
    return rows;
  }

  @Test
  void a_refusal_names_the_value_and_both_etags() {
    TestState state = TestState.founded();
    state.write(put("a", "text"));

    assertThat(state.write(put("b", "text"), new Delete(A, new Condition(1), false)))
        .isEqualTo(new Refused(Sentinel.VERSION_MISMATCH, "a has ETag \"2\", not \"1\"."));
    assertThat(state.write(new Undo(A, Condition.ABSENT)))
        .isEqualTo(new Refused(Sentinel.VERSION_MISMATCH, "a already exists, with ETag \"2\"."));
  }

  /** An undo copies a text, so many of them could make a small request large. */
  @Test
  void a_request_changes_each_value_once_and_an_undo_is_alone() {
    Undo undo = new Undo(A, Condition.NONE);

    for (List<ValueChange> wrong :
        List.<List<ValueChange>>of(
            List.of(),
            List.of(put("a", "one"), put("a", "two")),
            List.of(undo, put("b", "text")),
            IntStream.range(0, 1001).<ValueChange>mapToObj(i -> put("a" + i, "")).toList())) {
      assertThatIllegalArgumentException().isThrownBy(() -> new Command.Write(5, wrong));
    }
  }

  @Test
  void changes_can_be_read_for_100_000_requests() {
    TestState state = TestState.founded();
    state.write(put("a", "text"), put("b", "text"));
    state.write(new Reseal(A, 1, 2, sealed(TestState.STORAGE, "text")));
    state.write(new Delete(A, Condition.NONE, false));
    ChangeSet stored =
        new ChangeSet(
            2,
            List.of(new ChangedValue(A, 1, false), new ChangedValue(new ValueName("b"), 1, false)));
    ChangeSet deleted = new ChangeSet(4, List.of(new ChangedValue(A, 1, true)));

    assertThat(state.view().changes().after(0, 9)).containsExactly(stored, deleted);
    assertThat(state.view().changes().after(0, 1)).containsExactly(stored);
    assertThat(state.view().changes().after(2, 9)).containsExactly(deleted);
    state.continueAt(StateMachine.CHANGE_RETENTION + 1);
    state.write(put("b", "text"));
    assertThat(state.view().changes().after(1, 9)).contains(stored, deleted);
    state.continueAt(StateMachine.CHANGE_RETENTION + 999);
    state.write(put("b", "text"));
    assertThat(state.rows("!change|")).hasSize(2);
  }

  @Test
  void values_are_listed_in_the_order_of_their_bytes() {
    TestState state = TestState.founded();
    for (String name : List.of("b", "\ud83d\ude00", "a/\uffff", "a/b", "a", "a/\ud83d\ude00")) {
      state.write(put(name, ""));
    }

    assertThat(names(state, "", "", 9))
        .containsExactly("a", "a/b", "a/\uffff", "a/\ud83d\ude00", "b", "\ud83d\ude00");
    assertThat(names(state, "a/", "", 2)).containsExactly("a/b", "a/\uffff");
    assertThat(names(state, "a/", "a/\uffff", 2)).containsExactly("a/\ud83d\ude00");
    assertThat(names(state, "", "a/c", 1)).containsExactly("a/\uffff");
  }

  private static List<String> names(TestState state, String prefix, String after, int limit) {
    return state.view().values().list(prefix, after, limit).stream()
        .map(listed -> listed.name().text())
        .toList();
  }

  private static Put put(String name, String text) {
    return new Put(new ValueName(name), Condition.NONE, "", sealed(TestState.STORAGE, text));
  }

  private static Bytes sealed(DekId key, String text) {
    return PlainEnvelope.of(key, Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8)));
  }
}

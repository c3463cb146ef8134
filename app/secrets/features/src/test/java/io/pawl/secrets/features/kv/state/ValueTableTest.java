// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.kv.ValueFixtures.put;
import static io.pawl.secrets.features.kv.ValueFixtures.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Result.Refused;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.KvError;
import io.pawl.secrets.features.kv.state.ChangeTable.ChangeSet;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.server.Server;
import io.pawl.secrets.server.state.TestState;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

class ValueTableTest {
  private static final Catalog CATALOG = Server.catalogOf(List.of(KV));
  private static final String MAX_CODE_POINT = Character.toString(Character.MAX_CODE_POINT);

  /** UTF-16 would sort the emoji before U+FFFF. */
  @Test
  void values_are_listed_in_utf_8_order() {
    TestState state = TestState.bootstrapped(CATALOG);
    for (String name : List.of("b", "\ud83d\ude00", "a/\uffff", "a/b", "a", "a/\ud83d\ude00")) {
      state.execute(write(put(name)));
    }

    assertThat(list(state, "", "", 9))
        .containsExactly("a", "a/b", "a/\uffff", "a/\ud83d\ude00", "b", "\ud83d\ude00");
    assertThat(list(state, "a/", "", 2)).containsExactly("a/b", "a/\uffff");
    assertThat(list(state, "a/", "a/\uffff", 2)).containsExactly("a/\ud83d\ude00");
    assertThat(list(state, "", "a/c", 1)).containsExactly("a/\uffff");
  }

  private static List<String> list(TestState state, String prefix, String after, int limit) {
    return ValueTable.list(state.view(), 0, prefix, after, limit, name -> true).items().stream()
        .map(listed -> listed.name().value())
        .toList();
  }

  @Property
  void a_directory_lists_each_child_once_and_in_order(@ForAll("names") List<String> names) {
    TestState state = TestState.bootstrapped(CATALOG);
    names.forEach(name -> state.execute(write(put("dir/" + name))));
    state.execute(write(put("dir0")));

    assertThat(ValueTable.children(state.view(), 0, "dir/").toList())
        .isEqualTo(
            names.stream()
                .map(name -> name.replaceFirst("/.*", "/"))
                .distinct()
                .sorted(Comparator.comparing(Bytes::utf8))
                .toList());
  }

  @Property
  void a_tree_has_the_same_pages_as_a_listing_that_hides_all_other_names(
      @ForAll("names") List<String> names) {
    TestState state = TestState.bootstrapped(CATALOG);
    names.forEach(name -> state.execute(write(put(name))));
    Predicate<ValueName> isInTree = name -> (name.value() + "/").startsWith("a/");

    for (String after : List.of("", "a", "a.", "a/0", "a0")) {
      for (int limit = 1; limit <= 3; limit++) {
        assertThat(ValueTable.listTree(state.view(), 0, "a", after, limit, name -> true))
            .isEqualTo(ValueTable.list(state.view(), 0, "a", after, limit, isInTree));
      }
    }
    assertThat(ValueTable.listTree(state.view(), 0, "a", "", 1, name -> false).items()).isEmpty();
  }

  /** Built from the neighbors of the slash and the highest code point, where seeks go wrong. */
  @Provide
  Arbitrary<List<String>> names() {
    return Arbitraries.of("a", ".", "/", "0", MAX_CODE_POINT)
        .list()
        .ofMinSize(1)
        .ofMaxSize(4)
        .map(parts -> String.join("", parts))
        .filter(name -> ValueName.validate(name).isEmpty())
        .list()
        .ofMaxSize(60);
  }

  @Test
  void an_envelope_row_can_be_decoded_on_its_own() {
    TestState state = TestState.bootstrapped(CATALOG);
    ValueChange.Put put = put("a/b");
    state.execute(write(put));

    assertThat(state.rows("!envelope|").entrySet())
        .map(row -> ValueTable.envelopeIn(row.getKey(), row.getValue()).orElseThrow())
        .containsExactly(put.name().bind(put.envelope()));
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
  void large_changes_are_bounded_in_bytes_and_none_is_removed_unnoticed() {
    TestState state = new TestState(CATALOG);
    List<ChangedValue> large =
        Collections.nCopies(1000, new ChangedValue(new ValueName("x".repeat(512)), 1, false));
    long newest = 200;
    LongStream.rangeClosed(1, newest).forEach(revision -> state.execute(new RecordChanges(large)));

    Map<Bytes, Bytes> rows = state.rows("!change|");
    assertThat(rows.values().stream().mapToLong(Bytes::length).sum())
        .isBetween(ChangeTable.MAX_COUNTED_BYTES, 2 * ChangeTable.MAX_COUNTED_BYTES);
    assertThat(ChangeTable.retains(state.view(), newest - rows.size(), newest)).isTrue();
    assertThat(ChangeTable.retains(state.view(), newest - rows.size() - 1, newest)).isFalse();
  }

  /** Much faster than changing that many values. */
  private record RecordChanges(List<ChangedValue> values) implements Command {
    @Override
    public StoredResult decide(CommandTransaction tx) {
      ChangeTable.put(tx, values);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      throw new UnsupportedOperationException();
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.transaction;

import static io.pawl.core.internal.replica.TestStates.KEK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Range;
import io.pawl.core.internal.replica.TestLocation;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.commit.Footprint;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/// Compares readers with copies of the store that were taken when they were opened.
final class ReadersProperties {
  private static final int KEYS = 6;
  private static final Range<Bytes> ALL = Range.closedOpen(key(0), key(KEYS));

  enum Action {
    PUT,
    REMOVE,
    OPEN,
    /// Opens a reader after the store has a commit, but before the list of changes does.
    OPEN_DURING_PUT,
    CLOSE
  }

  record Step(Action action, int key) {}

  private record Open(Readers.Reader reader, Map<Bytes, Bytes> rows, Set<Bytes> changed) {}

  /// A store, and the applier's way of writing to it.
  private static final class Member {
    final TestLocation disk = new TestLocation();
    final LocalStore store = TestStates.open(disk, KEK);
    final Readers readers = new Readers(store);
    long revision;

    Member() {
      install();
    }

    void install() {
      store.install(TestStates.newRing(KEK, 1), KEK::unwrap, noRows -> {});
    }

    void apply(Bytes key, Optional<Bytes> row, Runnable afterCommit) {
      readers.aroundCommit(
          1,
          Map.of(key, row),
          () -> {
            store.commit(Map.of(key, row, State.REVISION, Optional.of(Rows.u64(++revision))));
            afterCommit.run();
          });
    }

    /// Applies entries that change other rows, and each count this much toward the limit.
    void applyBytes(int bytes) {
      readers.aroundCommit(bytes / Readers.OVERHEAD_BYTES, Map.of(), () -> {});
    }
  }

  @Property(tries = 200)
  void a_reader_keeps_its_state_and_knows_exactly_which_rows_have_changed(
      @ForAll("steps") List<Step> steps) {
    Member member = new Member();
    Map<Bytes, Bytes> model = new HashMap<>();
    List<Open> readers = new ArrayList<>();
    Runnable open =
        () ->
            readers.add(
                new Open(member.readers.open(() -> false), Map.copyOf(model), new HashSet<>()));
    for (Step step : steps) {
      Bytes key = key(step.key());
      if (step.action() == Action.OPEN) {
        open.run();
      } else if (step.action() != Action.CLOSE) {
        Optional<Bytes> row =
            Optional.of(Rows.u64(member.revision)).filter(any -> step.action() != Action.REMOVE);
        model.compute(key, (any, old) -> row.orElse(null));
        readers.forEach(earlier -> earlier.changed().add(key));
        member.apply(key, row, step.action() == Action.OPEN_DURING_PUT ? open : () -> {});
      } else if (!readers.isEmpty()) {
        readers.remove(step.key() % readers.size()).reader().close();
      }
      readers.forEach(ReadersProperties::verify);
    }
  }

  private static void verify(Open open) {
    Readers.Reader reader = open.reader();
    for (int number = 0; number < KEYS; number++) {
      Bytes key = key(number);
      assertThat(reader.find(key).map(reader::load))
          .isEqualTo(Optional.ofNullable(open.rows().get(key)));
      assertThat(reader.isCurrentIn(Stream.of(Footprint.rangeOf(key))))
          .isEqualTo(!open.changed().contains(key));
    }
    assertThat(reader.seesChangeIn(Stream.of(ALL))).isEqualTo(!open.changed().isEmpty());
  }

  @Provide
  Arbitrary<List<Step>> steps() {
    return Combinators.combine(
            Arbitraries.of(Action.class), Arbitraries.integers().between(0, KEYS - 1))
        .as(Step::new)
        .list()
        .ofMaxSize(30);
  }

  @Example
  void a_change_counts_its_key_and_both_values_and_expires_only_the_readers_beyond_the_limit() {
    Member member = new Member();
    Optional<Bytes> row = Optional.of(Bytes.wrap(new byte[1000]));
    member.apply(key(0), row, () -> {});
    Readers.Reader older = member.readers.open(() -> false);
    member.apply(key(0), row, () -> {});
    Readers.Reader newer = member.readers.open(() -> false);
    int changeBytes = 2 * Readers.OVERHEAD_BYTES + key(0).length() + 2000;

    member.applyBytes(Readers.MAX_BYTES - changeBytes);
    assertThat(older.find(key(0))).isPresent();
    member.applyBytes(Readers.OVERHEAD_BYTES);

    assertThatThrownBy(() -> older.find(key(1))).hasMessageContainingAll("READ_EXPIRED", "exceed");
    assertThatThrownBy(() -> older.rows(ALL, Direction.ASCENDING))
        .hasMessageStartingWith("READ_EXPIRED");
    assertThat(newer.find(key(0))).isPresent();
  }

  @Example
  void an_expired_reader_does_not_vouch_for_its_rows() {
    Member member = new Member();
    Readers.Reader reader = member.readers.open(() -> false);
    member.apply(key(0), Optional.of(key(0)), () -> {});

    member.applyBytes(Readers.MAX_BYTES);

    assertThat(reader.isCurrentIn(Stream.of(ALL))).as("Whether a change was missed").isFalse();
  }

  @Example
  void a_stalled_reader_gives_up_its_pages_when_it_expires() {
    Member member = new Member();
    member.apply(key(0), Optional.of(Bytes.wrap(new byte[10_000])), () -> {});
    member.store.sync();
    member.readers.open(() -> false);
    member.apply(key(0), Optional.empty(), () -> {});
    member.store.sync();
    assertThat(largestStoredRow(member)).isGreaterThan(10_000);

    member.applyBytes(Readers.MAX_BYTES);
    member.store.flushIfDue();

    assertThat(largestStoredRow(member)).as("What an expired reader holds").isLessThan(10_000);
  }

  @Example
  void only_an_abandoned_reader_is_closed_for_its_function() {
    Member member = new Member();
    Readers.Reader awaited = member.readers.open(() -> false);
    Readers.Reader abandoned = member.readers.open(() -> true);

    member.readers.closeAbandoned();

    assertThat(awaited.find(key(0))).isEmpty();
    assertThatThrownBy(() -> abandoned.find(key(0))).hasMessageStartingWith("READ_EXPIRED");
  }

  private static int largestStoredRow(Member member) {
    return TestStates.rows(member.disk.engineRows()).values().stream()
        .mapToInt(Bytes::length)
        .max()
        .orElseThrow();
  }

  @Example
  void no_reader_outlasts_an_installation_or_its_member() {
    Member member = new Member();
    Readers.Reader beforeInstallation = member.readers.open(() -> false);
    member.install();
    assertOver(beforeInstallation);

    Readers.Reader beforeRepair = member.readers.open(() -> false);
    assertThat(beforeRepair.find(key(0))).isEmpty();
    member.readers.close();
    assertOver(beforeRepair);
    assertThatThrownBy(() -> member.readers.open(() -> false))
        .hasMessageStartingWith("NODE_NOT_READY");
  }

  private static void assertOver(Readers.Reader reader) {
    assertThatThrownBy(() -> reader.find(key(0))).hasMessageStartingWith("NODE_NOT_READY");
    assertThat(reader.isCurrentIn(Stream.of(ALL))).isFalse();
  }

  private static Bytes key(int number) {
    return Bytes.utf8("!table:t|").concat(Rows.u64(number));
  }
}

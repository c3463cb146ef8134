// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.util.Comparator.comparing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.core.RecordKeyTest.Hashed;
import io.pawl.core.internal.replica.ScriptedReplica;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/// Compares scans over the leading components of record keys with filtering a sorted list.
final class RecordKeyScanProperties {
  record Seat(String hall, int row, String label) {}

  record Query(KeyRange<Seat> range, Predicate<Seat> includes) {}

  private static final Table<Seat, String> SEATS =
      Table.of("seat", Codec.recordKey(Seat.class), Codec.UTF_8);

  /// The same table, as an earlier release declared it.
  private static final Table<Pair<String, Pair<Integer, String>>, String> PAIRS =
      Table.of(
          "seat", Codec.pair(Codec.UTF_8, Codec.pair(Codec.INTEGER, Codec.UTF_8)), Codec.UTF_8);

  private static final Comparator<Seat> ORDER =
      comparing(Seat::hall).thenComparingInt(Seat::row).thenComparing(Seat::label);

  @Property(tries = 500)
  void the_pages_of_a_range_have_exactly_its_keys_in_order_even_if_they_were_put_as_pairs(
      @ForAll("seatSets") Set<Seat> seats,
      @ForAll("queries") Query query,
      @ForAll boolean isDescending,
      @ForAll @IntRange(min = 1, max = 4) int limit) {
    ScriptedReplica member = ScriptedReplica.bootstrapped();
    Database database = new Database(member.calls);
    database.run(tx -> seats.forEach(seat -> tx.put(PAIRS, asPair(seat), "")));
    KeyRange<Seat> range = isDescending ? query.range().descending() : query.range();
    List<Seat> expected = seats.stream().filter(query.includes()).sorted(ORDER).toList();

    List<Seat> scanned = database.read(view -> scanInPages(view, range, limit));

    assertThat(scanned).isEqualTo(isDescending ? expected.reversed() : expected);
  }

  @Example
  void a_key_that_a_scan_could_not_return_is_not_stored() {
    ScriptedReplica member = ScriptedReplica.bootstrapped();
    Database database = new Database(member.calls);
    Table<Hashed, String> logins = Table.of("login", Codec.recordKey(Hashed.class), Codec.UTF_8);

    assertThatThrownBy(() -> database.run(tx -> tx.put(logins, new Hashed(""), "")))
        .hasMessageContainingAll("CODEC_FAILED", "Hashed would be read back as another key");
  }

  private static Pair<String, Pair<Integer, String>> asPair(Seat seat) {
    return Pair.of(seat.hall(), Pair.of(seat.row(), seat.label()));
  }

  private static List<Seat> scanInPages(View view, KeyRange<Seat> range, int limit) {
    List<Seat> seats = new ArrayList<>();
    Optional<KeyRange<Seat>> rest = Optional.of(range);
    while (rest.isPresent()) {
      Page<Seat, String> page = view.scan(SEATS, rest.get(), limit);
      page.rows().forEach(row -> seats.add(row.key()));
      rest = page.next();
    }
    return seats;
  }

  @Provide
  Arbitrary<Query> queries() {
    return Combinators.combine(seats(), seats()).flatAs((a, b) -> Arbitraries.of(queriesOf(a, b)));
  }

  private static List<Query> queriesOf(Seat a, Seat b) {
    Predicate<Seat> inHall = seat -> seat.hall().equals(a.hall());
    Predicate<Seat> inRow = inHall.and(seat -> seat.row() == a.row());
    return List.of(
        new Query(KeyRange.withLeading(a.hall()), inHall),
        new Query(KeyRange.withLeading(a.hall(), a.row()), inRow),
        new Query(KeyRange.withLeading(a.hall(), a.row(), a.label()), a::equals),
        new Query(KeyRange.withLeading(KeyRange.all()), _ -> true),
        new Query(KeyRange.withLeading(a.hall(), KeyRange.all()), inHall),
        new Query(
            KeyRange.withLeading(KeyRange.prefix(a.hall())),
            seat -> seat.hall().startsWith(a.hall())),
        new Query(
            KeyRange.withLeading(KeyRange.all().after(a.hall()).through(b.hall())),
            seat -> a.hall().compareTo(seat.hall()) < 0 && seat.hall().compareTo(b.hall()) <= 0),
        new Query(
            KeyRange.withLeading(a.hall(), KeyRange.between(a.row(), b.row())),
            inHall.and(seat -> a.row() <= seat.row() && seat.row() < b.row())),
        new Query(
            KeyRange.withLeading(a.hall(), a.row(), KeyRange.prefix(a.label())),
            inRow.and(seat -> seat.label().startsWith(a.label()))),
        new Query(
            KeyRange.withLeading(a.hall(), a.row(), KeyRange.all().after(a.label())),
            inRow.and(seat -> a.label().compareTo(seat.label()) < 0)),
        new Query(
            KeyRange.<Seat>withLeading(a.hall()).after(b),
            inHall.and(seat -> ORDER.compare(b, seat) < 0)),
        new Query(
            KeyRange.between(a, b),
            seat -> ORDER.compare(a, seat) <= 0 && ORDER.compare(seat, b) < 0));
  }

  /// Holds many of the 100 possible seats, so that most bounds have neighbors.
  @Provide
  Arbitrary<Set<Seat>> seatSets() {
    return seats().list().ofMinSize(30).ofMaxSize(100).map(Set::copyOf);
  }

  private static Arbitrary<Seat> seats() {
    Arbitrary<String> strings = Arbitraries.of("", "\0", "a", "a\0", "a\0\0");
    return Combinators.combine(strings, Arbitraries.of(-1, 0, 255, 256), strings).as(Seat::new);
  }
}

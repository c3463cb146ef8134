// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkArgument;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import io.pawl.core.internal.replica.store.Direction;
import io.pawl.domain.wire.Bytes;
import java.time.DayOfWeek;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/// How record keys can change between releases, and what a mistake tells the programmer.
final class RecordKeyTest {
  private static final String SECRET = "4111-1111";

  record Seat(String hall, int row, long number) {}

  private static final Codec<Seat> SEAT = Codec.recordKey(Seat.class);
  private static final Table<Seat, String> SEATS = table(SEAT);

  @Test
  void a_component_can_be_renamed_widened_or_wrapped() {
    record Venue(String name) {}
    record Place(Venue venue, long line, Long position) {}

    assertThat(Codec.recordKey(Place.class).encode(new Place(new Venue("a\0"), 7, 3L)))
        .isEqualTo(SEAT.encode(new Seat("a\0", 7, 3)));
  }

  @Test
  void a_key_that_does_not_fit_the_components_is_rejected() {
    record Longer(String hall, int row, long number, String guest) {}
    record Shorter(String hall, int row) {}
    record Narrower(String hall, int row, int number) {}
    byte[] stored = SEAT.encode(new Seat(SECRET, 7, Long.MAX_VALUE));

    assertRejected(() -> Codec.recordKey(Longer.class).decode(stored), "no valid Longer.number");
    assertRejected(() -> Codec.recordKey(Shorter.class).decode(stored), "no valid Shorter.row");
    assertRejected(() -> Codec.recordKey(Narrower.class).decode(stored), "valid Narrower.number");
  }

  @Test
  @SuppressWarnings("NullAway")
  void a_null_is_rejected() {
    assertRejected(() -> SEATS.encodeKey(new Seat(null, 7, 3)), "Seat.hall is null");
    assertInvalid(() -> KeyRange.withLeading(SECRET, null, 3L), "never null");
  }

  record Masked(String number) {
    @Override
    public String number() {
      return "****";
    }
  }

  @Test
  void an_accessor_does_not_affect_a_key() {
    assertThat(Codec.recordKey(Masked.class).encode(new Masked(SECRET)))
        .isEqualTo(Codec.UTF_8.encode(SECRET));
  }

  record Hashed(String password) {
    Hashed {
      password = "hash of " + password;
    }
  }

  record Email(String address) {
    Email {
      checkArgument(address.contains("@"), "Not an address: %s", address);
      address = Ascii.toLowerCase(address);
    }
  }

  @Test
  void a_constructor_may_normalize_a_component_but_not_change_a_stored_key() {
    record Login(Email email, int attempt) {}
    Codec<Login> logins = Codec.recordKey(Login.class);
    Codec<Hashed> hashes = Codec.recordKey(Hashed.class);
    Codec<Pair<String, Integer>> earlier = Codec.pair(Codec.UTF_8, Codec.INTEGER);
    Login login = new Login(new Email("A@B"), 1);

    assertThat(logins.decode(logins.encode(login))).isEqualTo(login);
    assertRejected(
        () -> logins.decode(earlier.encode(Pair.of(SECRET + "@B", 1))), "Email would be read back");
    assertRejected(
        () -> logins.decode(earlier.encode(Pair.of(SECRET, 1))), "the constructor of Email threw");
    assertRejected(
        () -> hashes.decode(hashes.encode(new Hashed(SECRET))), "Hashed would be read back");
  }

  record Chain(String id, Link next) {}

  record Link(Chain next) {}

  @Test
  void an_unsupported_type_fails_when_the_codec_is_created() {
    record Empty() {}
    record Rough(double part) {}
    record Nested(String id, Rough part) {}
    record Absent(Optional<String> part) {}
    record Weekly(DayOfWeek part) {}
    record Generic<T>(T part) {}

    Map.<Class<? extends Record>, String>of(
            Record.class, "Record is not a record",
            Empty.class, "Empty has no components",
            Nested.class, "Rough.part has the type double, which a key cannot have",
            Absent.class, "Absent.part has the type java.util.Optional<java.lang.String>",
            Weekly.class, "For an enum, use its name",
            Generic.class, "Generic.part has the type T",
            Chain.class, "Chain contains itself")
        .forEach((type, reason) ->
            assertThatIllegalArgumentException()
                .isThrownBy(() -> Codec.recordKey(type))
                .withMessageContaining(reason));
  }

  @Test
  void a_range_with_the_wrong_number_or_types_of_components_is_refused() {
    assertInvalidRange(
        KeyRange.withLeading(SECRET, 7, 3L, SECRET),
        "has 4 arguments, but the key has only the components [Seat.hall, Seat.row, Seat.number]");
    assertInvalidRange(KeyRange.withLeading(7, 7), "Seat.hall has the type java.lang.String");
    assertInvalidRange(KeyRange.withLeading("", SECRET), "Seat.row has the type int");
    assertInvalidRange(KeyRange.withLeading(SECRET, 7L), "has a java.lang.Long for it");
    assertInvalidRange(KeyRange.withLeading(SECRET, 7, 3), "Seat.number has the type long");
    assertInvalidRange(KeyRange.withLeading("", KeyRange.prefix(SECRET)), "Seat.row has the type");
    assertInvalidRange(KeyRange.withLeading(new Seat(SECRET, 7, 3)), "Seat.hall has the type");
    assertInvalid(() -> KeyRange.withLeading(KeyRange.prefix(SECRET), 7), "Only the last argument");
  }

  @Test
  void a_range_of_whole_keys_cannot_bound_a_component() {
    KeyRange<Seat> hall = KeyRange.withLeading(SECRET);
    KeyRange<Seat> nextPage = SEATS.rangeOf(SEATS.keysOf(hall), Direction.ASCENDING);

    assertInvalidRange(KeyRange.withLeading(SECRET, nextPage), "page cannot bound Seat.row");
    assertInvalidRange(KeyRange.withLeading(SECRET, hall), "cannot be its own argument");
    assertInvalidRange(KeyRange.withLeading(KeyRange.withFirst(SECRET)), "from Codec.pair");
  }

  @Test
  void a_range_of_leading_components_needs_the_codec_of_a_record_key() {
    var mapped = table(Codec.UTF_8.map(Email::address, Email::new));
    var pairs = table(Codec.pair(Codec.UTF_8, SEAT));
    String advice = "needs a codec that comes directly from Codec.recordKey";

    assertInvalid(() -> mapped.keysOf(KeyRange.withLeading(SECRET)), advice);
    assertInvalid(() -> pairs.keysOf(KeyRange.withLeading(SECRET)), advice);
  }

  @Test
  void a_record_can_be_a_part_of_a_pair() {
    var pairs = table(Codec.pair(Codec.UTF_8, SEAT));
    var range = pairs.keysOf(KeyRange.withFirst("today", KeyRange.withLeading("a", 7)));

    assertThat(range.contains(pairs.encodeKey(Pair.of("today", new Seat("a", 7, 3))))).isTrue();
    assertThat(range.contains(pairs.encodeKey(Pair.of("today", new Seat("a", 8, 3))))).isFalse();
  }

  @Test
  void a_range_takes_the_order_of_its_last_argument_and_describes_itself() {
    KeyRange<Seat> range = KeyRange.withLeading("a", KeyRange.all().descending());

    assertThat(range.direction()).isEqualTo(Direction.DESCENDING);
    assertThat(range).hasToString("withLeading(a, all().descending()).descending()");
  }

  @Test
  void a_range_keeps_its_bounds_if_an_argument_changes() {
    @SuppressWarnings("ArrayRecordComponent")
    record Chunk(byte[] digest, int index) {}
    Table<Chunk, String> chunks = table(Codec.recordKey(Chunk.class));
    byte[] digest = {1};
    Bytes key = chunks.encodeKey(new Chunk(digest, 0));
    KeyRange<Chunk> range = KeyRange.withLeading(digest, 0);

    digest[0] = 2;

    assertThat(chunks.keysOf(range).contains(key)).isTrue();
  }

  private static <K> Table<K, String> table(Codec<K> keys) {
    return Table.of("seat", keys, Codec.UTF_8);
  }

  private static void assertInvalidRange(KeyRange<Seat> range, String reason) {
    assertInvalid(() -> SEATS.keysOf(range), reason);
  }

  private static void assertInvalid(ThrowingCallable mistake, String reason) {
    assertThatIllegalArgumentException()
        .isThrownBy(mistake)
        .withMessageContaining(reason)
        .withMessageNotContaining(SECRET)
        .withNoCause();
  }

  private static void assertRejected(ThrowingCallable mistake, String reason) {
    Throwable failure = catchThrowable(mistake);

    assertThat(failure).hasMessageContainingAll("CODEC_FAILED", reason);
    assertThat(Throwables.getStackTraceAsString(failure)).doesNotContain(SECRET);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.common.base.Throwables;
import io.pawl.domain.wire.Bytes;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// How records can change between releases, and what a mistake tells the programmer.
final class RecordCodecTest {
  private static final String SECRET = "4111-1111";

  record Before(String number) {}

  record After(String number, Optional<String> issuer) {}

  record Required(String number, String issuer) {}

  record Wallet(List<Before> cards, Set<Integer> pins) {
    Wallet {
      checkArgument(cards.size() < 2, "Too many cards: %s", cards);
    }
  }

  @Test
  void an_optional_component_can_be_added_and_removed_while_it_is_empty() {
    Before before = new Before(SECRET);
    After after = new After(SECRET, Optional.empty());

    assertThat(table(After.class).decodeValue(table(Before.class).encodeValue(before)))
        .isEqualTo(after);
    assertThat(table(Before.class).decodeValue(table(After.class).encodeValue(after)))
        .isEqualTo(before);
  }

  @Test
  void a_component_can_become_optional() {
    assertThat(table(Required.class).encodeValue(new Required(SECRET, "bank")))
        .isEqualTo(table(After.class).encodeValue(new After(SECRET, Optional.of("bank"))));
  }

  record Whole(long amount) {}

  record Precise(double amount) {}

  record Rough(float amount) {}

  @Test
  void a_number_can_change_its_type_if_it_keeps_its_digits() {
    assertThat(reread(new Whole(1L << 53), Precise.class)).isEqualTo(new Precise(0x1p53));
    assertThat(reread(new Precise(0.1), Rough.class)).isEqualTo(new Rough(0.1f));
    assertThat(reread(new Rough(0.1f), Precise.class)).isEqualTo(new Precise(0.1));
    assertThat(reread(new Rough(1e10f), Whole.class)).isEqualTo(new Whole(10_000_000_000L));
  }

  @Test
  void a_number_is_rejected_if_its_new_type_would_store_other_digits() {
    assertRejected(() -> reread(new Whole((1L << 53) + 1), Precise.class), "Precise.amount");
    assertRejected(() -> reread(new Precise(1234567.89), Rough.class), "Rough.amount");
    assertRejected(() -> reread(new Precise(1e100), Rough.class), "Rough.amount");
    assertRejected(() -> reread(new Precise(1e-100), Rough.class), "Rough.amount");
    assertRejected(() -> reread(new Precise(0.5), Whole.class), "Whole.amount");
  }

  /// JDK 17 prints these numbers as 1.9999999999999998E23 and 2.14748365E9, unlike later ones.
  @Test
  void a_number_is_stored_alike_on_every_jdk() {
    assertThat(table(Precise.class).encodeValue(new Precise(Double.parseDouble("2e23"))))
        .isEqualTo(Bytes.utf8("{\"amount\":2.0E+23}"));
    assertThat(table(Rough.class).encodeValue(new Rough(0x1p31f)))
        .isEqualTo(Bytes.utf8("{\"amount\":2.1474836E+9}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"cards":[],"pins":[],"4111-1111":1}              | Wallet has a field other than [cards, pins]
          {"cards":[{"number":"4111-1111","issuer":"a"}]}   | Before has a field other than [number]
          {"cards":[{"number":"4111-1111"}]}                | Wallet.pins is null or missing
          {"cards":[{"number":["4111-1111"]}]}              | Before.number contains null, or is not a valid
          {"cards":["4111-1111"]}                           | Wallet.cards
          {"cards":[],"pins":["4111-1111"]}                 | Wallet.pins
          {"cards":[],"pins":[4294967296]}                  | Wallet.pins
          {"cards":[],"pins":[1,1]}                         | Wallet.pins
          "4111-1111"                                       | Wallet is not stored as a JSON object
          {"cards":4111-1111}                               | Wallet is not readable as JSON
          """)
  void a_row_that_does_not_fit_is_rejected(String stored, String reason) {
    assertRejected(() -> table(Wallet.class).decodeValue(Bytes.utf8(stored)), reason);
  }

  @Test
  void the_message_of_a_constructor_is_withheld() {
    Bytes stored =
        Bytes.utf8("{\"cards\":[{\"number\":\"4111-1111\"},{\"number\":\"\"}],\"pins\":[]}");

    assertRejected(
        () -> table(Wallet.class).decodeValue(stored), "the constructor of Wallet threw");
  }

  record Checked(String number) {
    Checked {
      assertThat(number).isEmpty();
    }
  }

  @Test
  void the_message_of_a_failed_assertion_in_a_constructor_is_withheld() {
    assertRejected(
        () -> reread(new Before(SECRET), Checked.class), "the constructor of Checked threw");
  }

  @Test
  @SuppressWarnings({"NullAway", "NullOptional"})
  void a_value_that_json_cannot_keep_is_rejected() {
    Wallet withNull = new Wallet(Collections.singletonList(null), Set.of());

    assertRejected(
        () -> table(After.class).encodeValue(new After(SECRET, null)), "After.issuer is null");
    assertRejected(() -> table(Wallet.class).encodeValue(withNull), "Wallet.cards contains null");
    assertRejected(
        () -> table(Before.class).encodeValue(new Before(SECRET + "\ud800")), "Before.number");
  }

  record Masked(String number) {
    @Override
    public String number() {
      return "****" + number.substring(number.length() - 4);
    }
  }

  record Hashed(String password) {
    Hashed {
      password = "hash of " + password;
    }
  }

  /// Its `equals` does not notice that its accessor drops the cards' numbers.
  record Summarized(String id, List<Before> cards) {
    @Override
    public List<Before> cards() {
      return cards.stream().map(_ -> new Before("")).toList();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Summarized that && id.equals(that.id);
    }

    @Override
    public int hashCode() {
      return id.hashCode();
    }
  }

  record Account(Optional<Map<String, List<Masked>>> cards, Set<Hashed> logins) {}

  @Test
  void a_value_that_its_accessor_or_constructor_would_change_is_rejected() {
    Map<String, List<Masked>> cards = Map.of("main", List.of(new Masked(SECRET)));

    assertWouldChange(new Masked(SECRET), Masked.class, "Masked.number");
    assertWouldChange(new Hashed(SECRET), Hashed.class, "Hashed.password");
    assertWouldChange(
        new Summarized("id", List.of(new Before(SECRET))), Summarized.class, "Before.number");
    assertWouldChange(new Account(Optional.of(cards), Set.of()), Account.class, "Masked.number");
    assertWouldChange(
        new Account(Optional.empty(), Set.of(new Hashed(SECRET))), Account.class, "Account.logins");
  }

  private static <T extends Record> void assertWouldChange(T value, Class<T> type, String name) {
    assertRejected(() -> table(type).encodeValue(value), name + " would be read back");
  }

  @Test
  void a_row_that_such_a_record_has_stored_stays_readable() {
    assertThat(reread(new Before("****1111"), Masked.class)).isEqualTo(new Masked("****1111"));
    assertThat(table(Hashed.class).decodeValue(Bytes.utf8("{\"password\":\"stored\"}")))
        .isEqualTo(new Hashed("stored"));
  }

  record Defaulted(@Nullable List<String> tags) {
    @Override
    public List<String> tags() {
      return tags == null ? List.of() : tags;
    }
  }

  @Test
  void an_accessor_may_supply_a_default_for_null() {
    assertThat(reread(new Defaulted(null), Defaulted.class).tags()).isEmpty();
  }

  /// Copies and normalizes its components, and wipes the array that it was given.
  @SuppressWarnings("ArrayRecordComponent")
  record Defensive(String name, byte[] secret, Set<byte[]> shares) {
    Defensive {
      name = name.strip();
      byte[] given = secret;
      secret = given.clone();
      Arrays.fill(given, (byte) 0);
      shares = Set.copyOf(shares.stream().map(byte[]::clone).toList());
    }

    @Override
    public Set<byte[]> shares() {
      return Set.copyOf(shares.stream().map(byte[]::clone).toList());
    }
  }

  @Test
  @SuppressWarnings("UndefinedEquals") // A set of arrays is the hardest case.
  void a_record_may_copy_and_normalize_its_components() {
    Set<byte[]> shares =
        IntStream.range(0, 20).mapToObj(i -> new byte[] {(byte) i}).collect(toImmutableSet());
    Defensive value = new Defensive(" name ", new byte[] {1, 2}, shares);

    Defensive read = table(Defensive.class).decodeValue(table(Defensive.class).encodeValue(value));

    assertThat(read.name()).isEqualTo("name");
    assertThat(read.secret()).containsExactly(1, 2).isEqualTo(value.secret());
    assertThat(read.shares()).containsExactlyInAnyOrderElementsOf(shares);
  }

  record Limited(
      Optional<Limited> next,
      List<Integer> tokens,
      Map<String, Integer> names,
      Optional<BigInteger> number,
      Optional<DayOfWeek> day) {}

  @ParameterizedTest
  @MethodSource("documentsOfSize")
  void each_documented_limit_is_exact(int limit, IntFunction<String> document) {
    Table<String, Limited> table = table(Limited.class);

    assertThat(table.decodeValue(Bytes.utf8(document.apply(limit)))).isNotNull();
    assertRejected(() -> table.decodeValue(Bytes.utf8(document.apply(limit + 1))), "Limited");
  }

  static Stream<Arguments> documentsOfSize() {
    String required = "\"tokens\":[],\"names\":{}";
    // The innermost record has one more level in its collections.
    IntFunction<String> levels =
        n -> ("{" + required + ",\"next\":").repeat(n - 1) + "null" + "}".repeat(n - 1);
    // The document has eight tokens besides the elements.
    IntFunction<String> tokens = n -> "{\"tokens\":[" + "1,".repeat(n - 9) + "1],\"names\":{}}";
    IntFunction<String> name = n -> "{\"tokens\":[],\"names\":{\"" + "x".repeat(n) + "\":1}}";
    IntFunction<String> digits = n -> "{" + required + ",\"number\":\"" + "1".repeat(n) + "\"}";
    return Stream.of(
        arguments(32, levels),
        arguments(250_000, tokens),
        arguments(50_000, name),
        arguments(10_000, digits));
  }

  @Test
  void an_unknown_enum_constant_is_rejected() {
    Bytes stored = Bytes.utf8("{\"tokens\":[],\"names\":{},\"day\":\"4111-1111\"}");

    assertRejected(() -> table(Limited.class).decodeValue(stored), "Limited.day");
  }

  @Test
  void an_unsupported_type_fails_when_the_codec_is_created() {
    record Any(Object part) {}
    record Nested(Optional<Map<String, List<Any>>> parts) {}
    record Generic<T>(T part) {}
    record Twice(Optional<Optional<String>> part) {}
    record ArrayKeys(Map<byte[], String> part) {}
    record Ambiguous(int part, int part_) {}

    Map.<Class<? extends Record>, String>of(
            Nested.class, "Any.part uses the unsupported type java.lang.Object",
            Generic.class, "Generic.part uses the unsupported type T",
            Twice.class, "Twice.part uses the unsupported type",
            ArrayKeys.class, "ArrayKeys.part has a map whose keys are of type byte[]",
            Ambiguous.class, "Ambiguous.part_ has the same name")
        .forEach((type, reason) ->
            assertThatIllegalArgumentException()
                .isThrownBy(() -> Codec.record(type))
                .withMessageContaining(reason));
  }

  @Test
  void no_part_of_a_key_can_be_json() {
    Codec<Before> json = Codec.record(Before.class);

    assertThat(
            List.<Codec<?>>of(
                json,
                Codec.pair(json, Codec.LONG),
                Codec.pair(Codec.LONG, json),
                json.map(Before::new, Before::number)))
        .allSatisfy(keys ->
            assertThatThrownBy(() -> Table.of("card", keys, json))
                .hasMessageContainingAll("Table card", "Codec.recordKey"));
  }

  private static <T extends Record> Table<String, T> table(Class<T> type) {
    return Table.of("card", Codec.UTF_8, Codec.record(type));
  }

  /// Stores a record, and reads it as another release's type.
  @SuppressWarnings("unchecked")
  private static <S extends Record, T extends Record> T reread(S stored, Class<T> type) {
    return table(type).decodeValue(table((Class<S>) stored.getClass()).encodeValue(stored));
  }

  private static void assertRejected(ThrowingCallable mistake, String reason) {
    Throwable failure = catchThrowable(mistake);

    assertThat(failure).hasMessageContainingAll("CODEC_FAILED: Table card", reason);
    assertThat(Throwables.getStackTraceAsString(failure)).doesNotContain(SECRET);
  }
}

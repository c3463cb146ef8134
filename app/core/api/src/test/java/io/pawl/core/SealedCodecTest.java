// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.base.Throwables;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.Fault;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How sealed interfaces can change between releases, and what a mistake tells the programmer.
final class SealedCodecTest {
  private static final String SECRET = "4111-1111";

  sealed interface Payment permits Card, Voucher, Cash {}

  record Card(String number) implements Payment {}

  record Voucher(String number) implements Payment {}

  record Cash() implements Payment {}

  /// A later release, which has reordered, regrouped and moved the cases, and added one.
  sealed interface Later permits Later.Transfer, Later.Paper, Later.Card {
    record Transfer(String number) implements Later {}

    sealed interface Paper extends Later {}

    record Cash() implements Paper {}

    record Voucher(String number) implements Paper {}

    record Card(String number) implements Later {}
  }

  private static final Codec<Card> CARD = Codec.record(Card.class);
  private static final Codec<Payment> PAYMENT = Codec.record(Payment.class);
  private static final Codec<Later> LATER = Codec.record(Later.class);

  @Test
  void a_case_keeps_its_meaning_if_cases_are_reordered_regrouped_moved_or_added() {
    Map.<Payment, Later>of(
            new Card(SECRET), new Later.Card(SECRET),
            new Voucher(SECRET), new Later.Voucher(SECRET),
            new Cash(), new Later.Cash())
        .forEach((earlier, later) -> {
          assertThat(LATER.decode(PAYMENT.encode(earlier))).isEqualTo(later);
          assertThat(PAYMENT.decode(LATER.encode(later))).isEqualTo(earlier);
        });
  }

  @Test
  void an_unknown_case_is_rejected_even_if_its_fields_fit_a_known_one() {
    record Invoice(Optional<Payment> payment) {}
    record LaterInvoice(Later payment) {}
    Later transfer = new Later.Transfer(SECRET);
    byte[] invoice = Codec.record(LaterInvoice.class).encode(new LaterInvoice(transfer));
    String reason = "a stored Payment is a case other than [Card, Cash, Voucher]";

    assertRejected(() -> PAYMENT.decode(LATER.encode(transfer)), reason);
    assertRejected(() -> Codec.record(Invoice.class).decode(invoice), reason);
  }

  @Test
  void a_plain_record_and_a_case_are_never_read_as_each_other() {
    record Nothing() {}
    record Typed(Optional<String> type) {}
    Card card = new Card(SECRET);
    byte[] cash = PAYMENT.encode(new Cash());

    assertRejected(() -> PAYMENT.decode(CARD.encode(card)), "Payment does not name its case");
    assertRejected(
        () -> PAYMENT.decode(Codec.record(Typed.class).encode(new Typed(Optional.of("Cash")))),
        "Payment does not name its case");
    assertRejected(() -> CARD.decode(PAYMENT.encode(card)), "Card has a field other than");
    assertRejected(() -> Codec.record(Nothing.class).decode(cash), "Nothing has a field other");
    assertRejected(() -> Codec.record(Typed.class).decode(cash), "Typed has a field other");
  }

  @Test
  void a_codec_can_keep_storing_one_case_as_a_plain_record() {
    Codec<Payment> compatible =
        Codec.of(
            payment -> payment instanceof Card card ? CARD.encode(card) : PAYMENT.encode(payment),
            bytes -> {
              try {
                return CARD.decode(bytes);
              } catch (Fault _) {
                return PAYMENT.decode(bytes);
              }
            });
    Card card = new Card(SECRET);

    assertThat(compatible.encode(card)).isEqualTo(CARD.encode(card));
    assertThat(List.of(card, new Voucher(SECRET), new Cash()))
        .allSatisfy(it -> assertThat(compatible.decode(compatible.encode(it))).isEqualTo(it));
  }

  /// Has renamed `Voucher` to `Coupon`.
  sealed interface Renamed {
    record Coupon(String number) implements Renamed {}

    record Voucher(String number) implements Renamed {}
  }

  @Test
  void a_case_can_be_renamed_while_rows_keep_the_old_name() {
    Codec<Renamed> renaming =
        Codec.record(Renamed.class)
            .map(
                it -> it instanceof Renamed.Coupon(var number) ? new Renamed.Voucher(number) : it,
                it -> it instanceof Renamed.Voucher(var number) ? new Renamed.Coupon(number) : it);
    Renamed coupon = new Renamed.Coupon(SECRET);

    assertThat(renaming.decode(PAYMENT.encode(new Voucher(SECRET)))).isEqualTo(coupon);
    assertThat(PAYMENT.decode(renaming.encode(coupon))).isEqualTo(new Voucher(SECRET));
    assertThat(renaming.decode(Codec.record(Renamed.class).encode(coupon))).isEqualTo(coupon);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"@type":"4111-1111"}                                | Payment is a case other than
          {"@type":"card","number":"4111-1111"}                | Payment is a case other than
          {"@type":"Payment"}                                  | Payment is a case other than
          {"@type":"io.pawl.core.SealedCodecTest$Cash"}        | Payment is a case other than
          {"@type":["4111-1111"]}                              | Payment does not name its case
          {"@type":null}                                       | Payment does not name its case
          {"@type":"Cash","@type":"Card","number":"4111-1111"} | Duplicate field
          {"@type":"Cash","number":"4111-1111"}                | Cash has a field other than []
          {"@type":"Card"}                                     | Card.number is null or missing
          ["4111-1111"]                                        | Payment is not stored as a JSON object
          """)
  void a_row_that_does_not_fit_is_rejected(String stored, String reason) {
    assertRejected(() -> PAYMENT.decode(stored.getBytes(UTF_8)), reason);
  }

  sealed interface State {
    record Active() implements State {}

    record Revoked() implements State {}

    record Masked(String number) implements State {
      @Override
      public String number() {
        return "****";
      }
    }
  }

  record Token(State state, Set<State> history) {
    @Override
    public State state() {
      return new State.Active();
    }

    @Override
    public Set<State> history() {
      return Set.of(new State.Active());
    }
  }

  @Test
  void a_value_that_would_be_read_back_as_another_case_or_with_other_content_is_rejected() {
    Codec<Token> tokens = Codec.record(Token.class);
    State active = new State.Active();
    State revoked = new State.Revoked();
    State masked = new State.Masked(SECRET);

    assertRejected(() -> tokens.encode(new Token(revoked, Set.of(active))), "Token.state would");
    assertRejected(() -> tokens.encode(new Token(masked, Set.of(active))), "Token.state would");
    assertRejected(() -> tokens.encode(new Token(active, Set.of(revoked))), "Token.history would");
    assertRejected(() -> Codec.record(State.class).encode(masked), "Masked.number would");
  }

  sealed interface WithClass {
    final class Plain implements WithClass {}
  }

  sealed interface WithEnum {
    enum Constant implements WithEnum {}
  }

  sealed interface WithOpenInterface {
    sealed interface Inner extends WithOpenInterface {}

    non-sealed interface Open extends Inner {}
  }

  sealed interface WithNamesakes {
    sealed interface Group extends WithNamesakes {
      record Same() implements Group {}
    }

    record Same() implements WithNamesakes {}
  }

  sealed interface Result<T> {
    record Success<T>(T value) implements Result<T> {}
  }

  @Test
  void an_unsupported_type_fails_when_the_codec_is_created() {
    record Nested(List<WithClass> parts) {}
    record Generic(Result<String> result) {}
    record Keyed(Map<Payment, String> parts) {}

    Map.<Class<?>, String>of(
            Runnable.class, "java.lang.Runnable is neither a record nor a sealed interface",
            String.class, "java.lang.String is neither a record nor a sealed interface",
            Nested.class, "WithClass$Plain, which is neither a record nor a sealed interface",
            WithEnum.class, "WithEnum$Constant, which is neither",
            WithOpenInterface.class, "WithOpenInterface$Open, which is neither",
            WithNamesakes.class, "have the same simple name",
            Result.class, "Success.value uses the unsupported type T",
            Generic.class, "Generic.result uses the unsupported type",
            Keyed.class, "Keyed.parts has a map whose keys are of type")
        .forEach((type, reason) ->
            assertThatIllegalArgumentException()
                .isThrownBy(() -> Codec.record(type))
                .withMessageContaining(reason));
  }

  @Test
  void the_messages_of_pawls_own_protocol_cannot_have_a_sealed_interface() {
    record Request(Payment payment) {}

    assertThatIllegalArgumentException()
        .isThrownBy(() -> Json.read("{}", Request.class))
        .withMessageContaining("Request.payment uses the unsupported type");
  }

  private static void assertRejected(ThrowingCallable mistake, String reason) {
    Throwable failure = catchThrowable(mistake);

    assertThat(failure).hasMessageContainingAll("CODEC_FAILED", reason);
    assertThat(Throwables.getStackTraceAsString(failure)).doesNotContain(SECRET, "Transfer");
  }
}

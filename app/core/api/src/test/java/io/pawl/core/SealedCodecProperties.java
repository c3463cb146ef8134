// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Throwables;
import io.pawl.domain.fault.Fault;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/// A sealed interface keeps its cases wherever it appears, and rejects what it did not write.
final class SealedCodecProperties {
  private static final Codec<Expression> EXPRESSION = Codec.record(Expression.class);

  sealed interface Expression {}

  sealed interface Leaf extends Expression {}

  sealed interface Known extends Expression {}

  record Unknown() implements Leaf {}

  /// Is a case of [Expression] in two ways.
  record Constant(long value) implements Leaf, Known {}

  record Negation(Expression operand) implements Expression {}

  /// Has the same components as [Negation].
  record Magnitude(Expression operand) implements Expression {}

  record Sum(Expression left, Expression right) implements Expression {}

  record Quote(
      Expression total,
      Optional<Expression> discount,
      List<Leaf> steps,
      Set<Expression> guards,
      Map<String, Expression> variables,
      Constant base)
      implements Expression {}

  @Property(tries = 300)
  void a_sealed_interface_round_trips(@ForAll("expressions") Expression expression) {
    record Formula(Expression expression) {}
    Codec<Formula> formulas = Codec.record(Formula.class);
    Formula formula = new Formula(expression);

    assertThat(EXPRESSION.decode(EXPRESSION.encode(expression))).isEqualTo(expression);
    assertThat(formulas.decode(formulas.encode(formula))).isEqualTo(formula);
  }

  /// Every release must write and read the golden file. Never edit it.
  @Example
  void the_encoding_is_fixed() throws IOException {
    String golden = RecordFormatTest.golden("sealed.json");
    Quote quote =
        new Quote(
            new Sum(new Constant(1), new Unknown()),
            Optional.of(new Negation(new Constant(2))),
            List.of(new Unknown()),
            Set.of(new Constant(3)),
            Map.of("x", new Constant(4)),
            new Constant(5));

    assertThat(EXPRESSION.encode(quote)).asString(UTF_8).isEqualTo(golden);
    assertThat(EXPRESSION.decode(golden.getBytes(UTF_8))).isEqualTo(quote);
  }

  @Example
  void a_case_takes_one_level_of_the_32() {
    assertThat(EXPRESSION.decode(nested(32))).isInstanceOf(Negation.class);
    for (int levels : List.of(33, 30_000)) {
      assertThatThrownBy(() -> EXPRESSION.decode(nested(levels)))
          .hasMessageContainingAll("CODEC_FAILED", "too deeply nested");
    }
  }

  @Example
  void a_value_that_is_nested_too_deeply_is_rejected_before_it_overflows_the_stack() {
    assertThat(EXPRESSION.encode(negations(32))).isEqualTo(nested(32));
    for (int levels : List.of(33, 30_000)) {
      assertThatThrownBy(() -> EXPRESSION.encode(negations(levels)))
          .hasMessageContainingAll("CODEC_FAILED", "is nested more than 32 levels deep");
    }
  }

  private static Expression negations(int levels) {
    Expression expression = new Unknown();
    for (int level = 1; level < levels; level++) {
      expression = new Negation(expression);
    }
    return expression;
  }

  private static byte[] nested(int levels) {
    String negations = "{\"@type\":\"Negation\",\"operand\":".repeat(levels - 1);
    return (negations + "{\"@type\":\"Unknown\"}" + "}".repeat(levels - 1)).getBytes(UTF_8);
  }

  /// Each name and each number of the row is marked in turn, with or without other damage.
  @Property(tries = 500)
  void a_damaged_row_fails_only_with_an_error_that_quotes_nothing_from_it(
      @ForAll("markedRows") String row, @ForAll("damages") UnaryOperator<byte[]> damage) {
    try {
      EXPRESSION.decode(damage.apply(row.getBytes(UTF_8)));
    } catch (Fault fault) {
      assertThat(fault)
          .hasMessageContaining("CODEC_FAILED")
          .hasMessageNotContaining("its codec threw")
          .hasNoCause();
      assertThat(Throwables.getStackTraceAsString(fault)).doesNotContain("s3cret");
    }
  }

  @Provide
  Arbitrary<String> markedRows() throws IOException {
    String golden = RecordFormatTest.golden("sealed.json");
    return Arbitraries.of(
        Pattern.compile("\\w+")
            .matcher(golden)
            .results()
            .map(
                word -> golden.substring(0, word.start()) + "s3cret" + golden.substring(word.end()))
            .toList());
  }

  @Provide
  Arbitrary<UnaryOperator<byte[]>> damages() {
    return Arbitraries.oneOf(
        Arbitraries.just(UnaryOperator.identity()), new CodecProperties().damages());
  }

  @Provide
  Arbitrary<Expression> expressions() {
    return Arbitraries.recursive(() -> leaves().map(leaf -> leaf), this::around, 0, 3);
  }

  private Arbitrary<Expression> around(Arbitrary<Expression> inner) {
    return Arbitraries.oneOf(
        inner.map(Negation::new),
        inner.map(Magnitude::new),
        Combinators.combine(inner, inner).as(Sum::new),
        Combinators.combine(
                inner,
                inner.optional(),
                leaves().list().ofMaxSize(2),
                inner.set().ofMaxSize(2),
                Arbitraries.maps(Arbitraries.of("x", "@type"), inner).ofMaxSize(2),
                Arbitraries.longs().map(Constant::new))
            .as(Quote::new));
  }

  private static Arbitrary<Leaf> leaves() {
    return Arbitraries.oneOf(
        Arbitraries.just(new Unknown()), Arbitraries.longs().map(Constant::new));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.protocol.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.wire.Bytes;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTest {
  private enum State {
    ACTIVE
  }

  private record Inner(String name, List<Long> numbers) {}

  private record Outer(
      long id, int epochsLeft, boolean if_, State state, Instant at, Bytes bytes, Inner part) {}

  private record Page(List<Inner> parts, Optional<String> next) {}

  @Test
  void a_record_round_trips_as_an_object() {
    Outer outer =
        new Outer(
            Long.MAX_VALUE,
            7,
            true,
            State.ACTIVE,
            Instant.parse("2026-12-23T12:00:00Z"),
            Bytes.ofHex("0001ff"),
            new Inner("\"\\\n\u0001\ud83d\ude00", List.of(-1L)));
    String json = Json.write(outer);
    assertThat(json)
        .isEqualTo(
            """
            {"id":9223372036854775807,"epochs_left":7,"if":true,"state":"active",\
            "at":"2026-12-23T12:00:00Z","bytes":"AAH/",\
            "part":{"name":"\\"\\\\\\n\\u0001\ud83d\ude00","numbers":[-1]}}\
            """);
    assertThat(Json.read(json.getBytes(StandardCharsets.UTF_8), Outer.class)).isEqualTo(outer);
  }

  @Test
  void an_empty_optional_omits_the_field() {
    Page last = new Page(List.of(), Optional.empty());
    assertThat(Json.write(last)).isEqualTo("{\"parts\":[]}");
    assertThat(Json.read("{\"parts\":[]}", Page.class)).isEqualTo(last);
  }

  @Property
  void any_string_and_long_round_trip(@ForAll String input, @ForAll long number) {
    String wellFormed = new String(input.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    Map<String, @Nullable Object> object = new HashMap<>();
    object.put(wellFormed, Arrays.asList(wellFormed, number, true, null, Map.of(), List.of()));
    assertThat(Json.read(Json.write(object))).isEqualTo(object);
  }

  @Test
  void whitespace_escapes_and_exponents_are_parsed() {
    assertThat(Json.read(" { \"a\\u0020\\/\\ud83d\\ude00\" : [ 1 , -0.5e+1 , false ] } \n"))
        .isEqualTo(Map.of("a /\ud83d\ude00", List.of(1L, new BigDecimal("-0.5e+1"), false)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{",
        "[1",
        "[1,]",
        "{\"a\":1,}",
        "{\"a\" 1}",
        "{a:1}",
        "01",
        "+1",
        ".5",
        "1.",
        "1e",
        "1 2",
        "nul",
        "True",
        "'a'",
        "\"a",
        "\"\n\"",
        "\"\\x\"",
        "\"\\u00g0\"",
        "\"\\ud800\"",
        "{\"a\":1,\"a\":1}",
        "1e9999999999",
        "1e99999999",
        "1e-99999999",
        "{\"\\udc00\":1}",
        "\ufeff1",
        "NaN",
        "[1] // comment",
        "{} {}",
        "1\0"
      })
  void invalid_json_is_rejected(String input) {
    assertThatThrownBy(() -> Json.read(input)).isInstanceOf(Fault.class);
  }

  @Test
  void nested_arrays_cannot_exhaust_the_stack() {
    assertThatThrownBy(() -> Json.read("[".repeat(1_000_000))).isInstanceOf(Fault.class);
  }

  @Test
  void depth_number_length_token_count_and_document_length_are_limited() {
    assertLimit("[".repeat(32) + "]".repeat(32), "[".repeat(33) + "]".repeat(33));
    assertLimit("9".repeat(64), "9".repeat(65));
    assertLimit("[" + "0,".repeat(249_000) + "0]", "[" + "0,".repeat(250_000) + "0]");
    assertLimit('"' + "a".repeat(2 << 20) + '"', '"' + "a".repeat(5 << 20) + '"');
  }

  private static void assertLimit(String accepted, String rejected) {
    assertThat(Json.write(Json.read(accepted))).isEqualTo(accepted);
    assertThatThrownBy(() -> Json.read(rejected))
        .isInstanceOf(Fault.class)
        .hasMessageContaining("too large");
  }

  @Test
  void a_response_may_have_more_tokens_than_a_request() {
    Inner listing = new Inner("a", Collections.nCopies(300_000, 1L));
    byte[] json = Json.write(listing).getBytes(StandardCharsets.UTF_8);
    assertThat(Json.readResponse(json, Inner.class)).isEqualTo(listing);
  }

  @ParameterizedTest
  @ValueSource(strings = {"9223372036854775808", "0.10000000000000000000001", "1.50", "1E+999"})
  void numbers_keep_their_precision(String number) {
    assertThat(Json.write(Json.read(number))).isEqualTo(number);
  }

  /// An overlong NUL, an encoded surrogate, a truncated sequence, and a document in UTF-16.
  @ParameterizedTest
  @ValueSource(strings = {"7b22c080223a317d", "7b22eda080223a317d", "7b22e282223a317d", "007b007d"})
  void only_valid_utf8_is_accepted(String hex) {
    record Empty() {}
    assertThatThrownBy(() -> Json.readResponse(Bytes.ofHex(hex).toArray(), Empty.class))
        .isInstanceOf(Fault.class);
  }

  @Test
  void null_is_written_and_map_keys_become_strings() {
    record Row(@Nullable String note, Map<Integer, Double> shares) {}
    assertThat(Json.write(new Row(null, Map.of(1, 0.5))))
        .isEqualTo("{\"note\":null,\"shares\":{\"1\":0.5}}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"name\":\"s3cret\"}",
        "{\"name\":s3cret}",
        "{\"s3cret\":1,\"s3cret\":1}",
        "{\"name\":\"a\",\"numbers\":[]} s3cret",
        "{\"name\":null,\"numbers\":[]}",
        "{\"name\":1,\"numbers\":[]}",
        "{\"name\":\"s3cret\",\"numbers\":[\"1\"]}",
        "{\"name\":\"s3cret\",\"numbers\":[\"s3cret\"]}",
        "{\"name\":\"s3cret\",\"numbers\":[1.5]}",
        "{\"name\":\"s3cret\",\"numbers\":[],\"s3cret\":1}",
        "{\"name\":\"s3cret",
        "[\"s3cret\"]"
      })
  void an_invalid_record_is_rejected_without_quoting_the_input(String input) {
    assertThatThrownBy(() -> Json.read(input, Inner.class))
        .isInstanceOf(Fault.class)
        .hasMessageNotContaining("s3cret")
        .hasNoCause();
  }

  @Test
  void unknown_fields_in_a_response_are_ignored() {
    byte[] newer = "{\"name\":\"a\",\"numbers\":[],\"added\":1}".getBytes(StandardCharsets.UTF_8);
    assertThat(Json.readResponse(newer, Inner.class)).isEqualTo(new Inner("a", List.of()));
  }
}

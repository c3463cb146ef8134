// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ValueNameTest {

  @ParameterizedTest
  @ValueSource(strings = {"a", " ", "app/db/password", "größe", "\uffff", "😀"})
  void a_name_round_trips_through_utf_8(String value) {
    ValueName name = new ValueName(value);

    assertThat(read(name.toBytes().suffix(Long.BYTES))).isEqualTo(new Decoded.Value<>(name));
    assertThat(name).hasToString(value);
  }

  /** The limit counts bytes, not characters. */
  @Test
  void a_name_must_be_1_to_512_bytes_long() {
    assertThat(ValueName.validate("é".repeat(256))).isEmpty();
    assertThat(ValueName.validate("a".repeat(512))).isEmpty();
    assertRejected("", "The name is empty.");
    assertRejected("a".repeat(513), "The name is 513 bytes long. The limit is 512.");
    assertRejected("é".repeat(256) + "a", "The name is 513 bytes long. The limit is 512.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a\nb", "\u0000", "\u001f", "\u007f", "\u009f"})
  void control_characters_are_rejected(String value) {
    assertRejected(value, "The name contains a line break or another control character.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/a", "a/", "a//b", "é/"})
  void an_empty_segment_is_rejected(String value) {
    assertRejected(value, "The name starts or ends with a slash, or contains two in a row.");
  }

  /** UTF-8 encodes every lone surrogate as a question mark, so distinct names would collide. */
  @Test
  void a_lone_surrogate_is_rejected() {
    assertRejected("a\ud83d", "The name is not well-formed Unicode.");
    assertRejected("\ude00a", "The name is not well-formed Unicode.");
  }

  @ParameterizedTest
  @CsvSource({
    "'', The name is empty.",
    "0a, The name contains a line break or another control character.",
    "ff, Field name is not valid UTF-8.",
    "c3, Field name is not valid UTF-8.",
    "c0af, Field name is not valid UTF-8.",
    "eda080, Field name is not valid UTF-8."
  })
  void an_invalid_name_does_not_decode(String hex, String detail) {
    assertThat(read(Bytes.ofHex(hex)))
        .isEqualTo(new Decoded.Malformed<>(CoreError.ENTRY_MALFORMED, detail));
  }

  private static void assertRejected(String value, String error) {
    assertThat(ValueName.validate(value)).contains(error);
    assertThatIllegalArgumentException().isThrownBy(() -> new ValueName(value)).withMessage(error);
  }

  private static Decoded<ValueName> read(Bytes utf8) {
    return Decoded.parse(
        utf8, CoreError.ENTRY_MALFORMED, in -> new ValueName(in.remainingString("name")));
  }
}

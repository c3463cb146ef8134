// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ValueNameTest {

  @ParameterizedTest
  @ValueSource(strings = {"a", " ", "app/db/password", "größe", "\uffff", "😀"})
  void decoding_an_encoded_name_gives_it_back(String text) {
    ValueName name = new ValueName(text);

    assertThat(read(name.utf8())).isEqualTo(new Decoded.Value<>(name));
    assertThat(name).hasToString(text);
  }

  /** The limit counts bytes, not characters. */
  @Test
  void a_name_has_1_to_512_bytes() {
    assertThat(new ValueName("é".repeat(256)).utf8().length()).isEqualTo(ValueName.LENGTH_MAX);
    assertRefused("", "The name is empty.");
    assertRefused("é".repeat(256) + "a", "The name is 513 bytes long. The limit is 512.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a\nb", "\u0000", "\u001f", "\u007f", "\u009f"})
  void control_characters_are_refused(String text) {
    assertRefused(text, "The name contains a line break or another control character.");
  }

  /** UTF-8 encodes every lone surrogate as a question mark, so distinct names would collide. */
  @Test
  void half_a_surrogate_pair_is_refused() {
    assertRefused("a\ud83d", "The name is not well-formed Unicode.");
    assertRefused("\ude00a", "The name is not well-formed Unicode.");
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
  void bytes_that_no_name_has_are_refused(String hex, String detail) {
    assertThat(read(Bytes.ofHex(hex)))
        .isEqualTo(new Decoded.Malformed<>(Sentinel.ENTRY_MALFORMED, detail));
  }

  /** {@link String#compareTo} puts the last two in the opposite order. */
  @Test
  void names_are_sorted_by_their_bytes() {
    List<ValueName> names =
        Stream.of("a", "a ", "a/b", "aa", "b", "~", "ÿ", "Ā", "\uffff", "😀")
            .map(ValueName::new)
            .toList();
    List<ValueName> sorted = new ArrayList<>(names);
    Collections.reverse(sorted);

    Collections.sort(sorted);

    assertThat(sorted).isEqualTo(names);
  }

  private static void assertRefused(String text, String flaw) {
    assertThat(ValueName.flawOf(text)).contains(flaw);
    assertThatIllegalArgumentException().isThrownBy(() -> new ValueName(text)).withMessage(flaw);
  }

  private static Decoded<ValueName> read(Bytes utf8) {
    return Decoded.parse(
        utf8, Sentinel.ENTRY_MALFORMED, cursor -> new ValueName(cursor.lastText("name")));
  }
}

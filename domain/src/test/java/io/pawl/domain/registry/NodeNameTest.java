// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeNameTest {

  @Test
  void an_empty_name_is_rejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new NodeName(""))
        .withMessage("A node name must not be empty.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\ud83d", "n1\ude00", "\ude00\ud83d"})
  void a_name_that_utf_8_cannot_encode_is_rejected(String value) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new NodeName(value))
        .withMessage("A node name must be well-formed Unicode.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"n", " ", "größe", "节点-1", "\ud83d\ude00"})
  void any_other_name_is_accepted_unchanged(String value) {
    assertThat(StandardCharsets.UTF_8.decode(new NodeName(value).utf8()).toString())
        .isEqualTo(value);
  }

  @Test
  void a_writer_owns_its_name_and_31_fallback_names() {
    NodeName alpha = new NodeName("alpha");

    assertThat(IntStream.of(0, 1, 2, 3, 31).mapToObj(alpha::afterCollisions))
        .extracting(NodeName::value)
        .containsExactly("alpha", "alpha#1", "alpha#2", "alpha#4", "alpha#1073741824");
    assertThatIllegalArgumentException().isThrownBy(() -> alpha.afterCollisions(-1));
    assertThatIllegalArgumentException().isThrownBy(() -> alpha.afterCollisions(32));
  }
}

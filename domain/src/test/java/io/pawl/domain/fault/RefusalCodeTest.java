// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.fault;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RefusalCodeTest {

  /** A template that disagrees with its declared arguments would throw while it is formatted. */
  @ParameterizedTest
  @EnumSource
  void a_message_formats_its_declared_arguments_into_a_sentence(RefusalCode code) {
    List<Object> arguments = new ArrayList<>(nCopies(code.nameCount(), "app/db"));
    arguments.addAll(nCopies(code.numberCount(), 7L));

    assertThat(code.message(arguments.toArray())).endsWith(".").doesNotContain("%");
  }
}

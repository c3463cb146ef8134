// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.reflection;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class RatisFieldTest {
  /// JDK 25 protects only static final fields. JEP 500 specifies the same exception for others.
  @Test
  void a_denied_mutation_of_a_final_field_names_the_jvm_option() {
    RatisField field = RatisField.GRPC_RESOURCES;

    assertThatThrownBy(() -> field.set(new Object(), field.getStatic()))
        .hasMessageContainingAll("LOG_UNSUPPORTED", "--enable-final-field-mutation=ALL-UNNAMED");
  }
}

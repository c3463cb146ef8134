// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kubernetes.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubernetesBindingTest {
  @ParameterizedTest
  @CsvSource({
    "prod, web-1,",
    "prod, db, service account name not authorized",
    "test, web-1, namespace not authorized"
  })
  void both_the_name_and_the_namespace_must_match(
      String namespace, String name, @Nullable String violation) {
    KubernetesBinding binding = new KubernetesBinding(List.of("web-*"), List.of("prod"), "");

    assertThat(binding.violation(new ServiceAccount(namespace, name, "uid")))
        .isEqualTo(Optional.ofNullable(violation));
  }
}

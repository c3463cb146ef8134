// SPDX-License-Identifier: Apache-2.0
package io.pawl.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import io.pawl.app.server.http.StoreViolations;
import io.pawl.app.server.http.v1.RouteViolations;
import io.pawl.app.server.http.vault.VaultApi;
import io.pawl.app.server.service.UseCaseViolations;
import io.pawl.domain.seal.NonceViolations;
import java.lang.reflect.Field;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Proves that every rule in {@link ArchitectureTest} can fail. */
public final class ArchitectureViolationsTest {
  private static final JavaClasses VIOLATIONS =
      new ClassFileImporter()
          .importClasses(
              ArchitectureViolationsTest.class,
              StoreViolations.class,
              NonceViolations.class,
              UseCaseViolations.class,
              RouteViolations.class,
              VaultApi.class);

  /** Uses reflection, so that a new rule fails this test until it has a violating fixture. */
  static Stream<ArchRule> rules() throws IllegalAccessException {
    Stream.Builder<ArchRule> rules = Stream.builder();
    for (Field field : ArchitectureTest.class.getDeclaredFields()) {
      if (field.getType() == ArchRule.class) {
        rules.add((ArchRule) field.get(null));
      }
    }
    return rules.build();
  }

  @ParameterizedTest
  @MethodSource("rules")
  void every_rule_detects_a_violation(ArchRule rule) {
    assertThat(rule.evaluate(VIOLATIONS).hasViolation()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Permission.isGrantedTo", "Acl.permits"})
  void each_way_to_check_a_permission_is_reserved_for_the_pipeline(String method) {
    ArchRule rule = ArchitectureTest.only_the_pipeline_authorizes_and_audits;

    assertThat(rule.evaluate(VIOLATIONS).getFailureReport().getDetails())
        .anyMatch(violation -> violation.contains(method));
  }
}

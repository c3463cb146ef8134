// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.common.io.Resources;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import io.pawl.adapters.ratis.ReflectionViolations;
import io.pawl.core.internal.node.NodeViolations;
import io.pawl.core.internal.node.lifecycle.LifecycleViolations;
import io.pawl.core.internal.replica.CoreViolations;
import io.pawl.domain.machine.DeterminismViolations;
import io.pawl.domain.machine.TransactionViolations;
import io.pawl.domain.seal.NonceViolations;
import io.pawl.ports.PortViolations;
import io.pawl.ports.log.Applier;
import io.pawl.ports.log.RunningLog;
import io.pawl.secrets.client.ClientViolations;
import io.pawl.secrets.features.kv.KvFeature;
import io.pawl.secrets.features.kv.http.ValueRoutes;
import io.pawl.secrets.features.kv.service.ValueReads;
import io.pawl.secrets.features.kv.state.CommandViolations;
import io.pawl.secrets.features.kv.state.FeatureViolations;
import io.pawl.secrets.features.login.io.ProviderClient;
import io.pawl.secrets.plugin.cycle.Paper;
import io.pawl.secrets.plugin.cycle.Rock;
import io.pawl.secrets.plugin.cycle.Scissors;
import io.pawl.secrets.server.http.StoreViolations;
import io.pawl.secrets.server.http.v1.RouteViolations;
import io.pawl.secrets.server.http.vault.VaultApi;
import io.pawl.secrets.server.service.UseCaseViolations;
import java.lang.reflect.Field;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Proves that every rule in {@link ArchitectureTest} can fail. */
public final class ArchitectureViolationsTest {
  private static final JavaClasses VIOLATIONS =
      importFiles(
          ArchitectureViolationsTest.class,
          StoreViolations.class,
          ReflectionViolations.class,
          NonceViolations.class,
          DeterminismViolations.class,
          PortViolations.class,
          PortViolations.Unlisted.class,
          UseCaseViolations.class,
          RouteViolations.class,
          VaultApi.class,
          CoreViolations.class,
          NodeViolations.class,
          ClientViolations.class,
          LifecycleViolations.class,
          FeatureViolations.class,
          CommandViolations.class,
          TransactionViolations.class,
          Rock.class,
          Paper.class,
          Scissors.class,
          Applier.class,
          RunningLog.class,
          KvFeature.class,
          ProviderClient.class,
          ValueReads.class,
          ValueRoutes.class);

  /** Uses reflection, so that a new rule fails this test until it has a violating fixture. */
  static Stream<ArchRule> rules() throws IllegalAccessException {
    Stream.Builder<ArchRule> rules = Stream.builder();
    for (Class<?> holder : ArchitectureTest.RULE_SETS) {
      for (Field field : holder.getDeclaredFields()) {
        if (field.getType() == ArchRule.class) {
          rules.add((ArchRule) field.get(null));
        }
      }
    }
    return rules.build();
  }

  @ParameterizedTest
  @MethodSource("rules")
  void every_rule_detects_a_violation(ArchRule rule) {
    assertThat(rule.evaluate(VIOLATIONS).hasViolation()).isTrue();
  }

  static Stream<Arguments> rulesWithSeveralClauses() {
    return Stream.of(
        arguments(
            ArchitectureTest.the_secret_store_proposes_only_through_a_guard,
            List.of("bypassesTheGuard", "leaksTheLog")),
        arguments(
            AllowlistRules.deterministic_code_uses_only_the_allowlist,
            methodsOf(DeterminismViolations.class)),
        arguments(AllowlistRules.ports_use_only_the_allowlist, methodsOf(PortViolations.class)),
        arguments(
            AllowlistRules.the_lifecycle_uses_only_the_allowlist,
            methodsOf(LifecycleViolations.class)),
        arguments(
            ArchitectureTest.only_the_pipeline_authorizes_and_audits,
            List.of("Permission.isGrantedTo", "Acl.permits")),
        arguments(
            ModuleRules.modules_depend_only_on_lower_layers,
            List.of(
                "client()", "server()", "node()", "feature()", "PortViolations> is not contained")),
        arguments(
            ModuleRules.the_core_does_not_depend_on_the_secret_store,
            List.of("client()", "server()", "feature()", "command()")),
        arguments(
            ArchitectureTest.only_the_applier_writes_to_the_store,
            List.of("StoreViolations.commit(", "StoreViolations.committer(")),
        arguments(
            ModuleRules.a_feature_depends_inward,
            List.of("service()", "routes()", "otherFeature()")),
        arguments(
            CommandRules.no_instanceof_ladder_dispatches_commands,
            List.of("dispatchesCommands", "dispatchesValueChanges")));
  }

  @ParameterizedTest
  @MethodSource("rulesWithSeveralClauses")
  void a_rule_detects_each_kind_of_violation(ArchRule rule, List<String> methods) {
    assertThat(String.join("\n", rule.evaluate(VIOLATIONS).getFailureReport().getDetails()))
        .contains(methods);
  }

  @Test
  void a_name_that_matches_no_class_is_detected() {
    assertThat(RuleNames.unmatched(StaleNames.class, VIOLATIONS))
        .containsExactly(
            "io.pawl.app.replica..", "io.pawl.ports.log.Moved", "io.pawl.ports.(log|moved)");
  }

  /** The first two names match classes, and the others do not. */
  private static final class StaleNames {
    @SuppressWarnings("unused") // Read from the bytecode.
    static final List<String> NAMES =
        List.of(
            "io.pawl.ports..",
            "io.pawl.ports.log.Applier",
            "io.pawl.app.replica..",
            "io.pawl.ports.log.Moved",
            "io.pawl.ports.(log|moved)");
  }

  /** Unlike {@code importClasses}, this does not list the contents of every library. */
  private static JavaClasses importFiles(Class<?>... classes) {
    return new ClassFileImporter()
        .importUrls(
            Stream.of(classes)
                .map(type -> Resources.getResource(type.getName().replace('.', '/') + ".class"))
                .toList());
  }

  private static List<String> methodsOf(Class<?> fixture) {
    return VIOLATIONS.get(fixture).getMethods().stream().map(JavaMethod::getFullName).toList();
  }
}

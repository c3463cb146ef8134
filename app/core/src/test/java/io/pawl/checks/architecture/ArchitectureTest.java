// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.pawl.checks.architecture.violations.ThreadViolations;
import io.pawl.core.internal.node.lifecycle.LifecycleViolations;
import io.pawl.domain.machine.DeterminismViolations;
import io.pawl.ports.PortViolations;
import io.pawl.ports.support.ThreadRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Checks the library against the rules in this package. Start at [HexagonRules].
final class ArchitectureTest extends ArchitectureContract {
  ArchitectureTest() {
    super(
        "{domain,ports/src,ports/support,adapters-*,app/core,app/registry}",
        ImmutableList.<Class<?>>builder()
            .add(HexagonRules.class, DeterminismRules.class, ModuleRules.class, ThreadRules.class)
            .addAll(GENERAL_RULES)
            .build());
  }

  @Test
  void every_outward_dependency_is_detected() {
    assertThat(violationsOf(HexagonRules.dependencies_point_inward))
        .contains(
            "DomainViolations.port()",
            "PortViolations.adapter()",
            "AdapterViolations.replica()",
            "CoreViolations.outsider()",
            "CoreViolations.otherApplication()",
            "RegistryViolations.library()");
    assertThat(violationsOf(ModuleRules.modules_depend_only_on_lower_ones))
        .contains("CoreViolations.node()", "PortViolations> is not contained");
  }

  @Test
  void every_way_around_an_allowlist_is_detected() {
    assertThat(violationsOf(DeterminismRules.the_domain_uses_only_the_allowlist))
        .contains(methodsOf(DeterminismViolations.class));
    assertThat(violationsOf(DeterminismRules.ports_use_only_the_allowlist))
        .contains(methodsOf(PortViolations.class));
    assertThat(violationsOf(DeterminismRules.the_lifecycle_uses_only_the_allowlist))
        .contains(methodsOf(LifecycleViolations.class));
  }

  @Test
  void a_retry_that_sleeps_or_draws_its_own_jitter_is_detected() {
    assertThat(violationsOf(DeterminismRules.use_cases_never_block))
        .contains("sleeps(", "sleepsInATimeUnit(", "joins(");
    assertThat(violationsOf(DeterminismRules.use_cases_get_time_and_randomness_from_ports))
        .contains("drawsJitter(", "drawsJitterFromAnotherGenerator(", "readsTheClock(");
  }

  @Test
  void every_way_around_the_owner_of_threads_is_detected() {
    assertThat(violationsOf(ThreadRules.only_the_thread_owner_creates_threads))
        .contains(methodsOf(ThreadViolations.class));
  }

  @Test
  void every_way_to_wait_under_a_lock_is_detected() {
    assertThat(violationsOf(ThreadRules.classes_that_wait_take_no_lock))
        .contains("InASynchronizedMethod", "InASynchronizedBlock", "InAnotherClass");
  }

  @Test
  void the_guide_lists_every_kind_of_thread() throws IOException {
    String guide =
        Files.readString(Path.of("../../docs/design/adr/0117-threads-have-one-owner.md"));

    assertThat(ThreadRole.values())
        .allSatisfy(role -> assertThat(guide).contains("| `%s` |".formatted(role.prefix())));
  }

  @Test
  void a_call_and_a_method_reference_that_commit_are_detected() {
    assertThat(violationsOf(WriteRules.only_the_applier_writes_to_the_store)).contains("commits(");
    assertThat(violationsOf(WriteRules.only_the_page_store_writes_to_an_engine))
        .contains("committer(");
  }

  @Test
  void a_decorator_of_the_storage_port_is_detected() {
    assertThat(violationsOf(WriteRules.only_engines_implement_the_storage_port))
        .contains("DecoratedStore");
  }

  @Test
  void a_name_that_matches_no_class_is_detected() {
    assertThat(RuleNames.in(StaleNames.class).filter(RuleNames::isStale))
        .containsExactly(
            "io.pawl.app.replica..", "io.pawl.ports.log.Moved", "io.pawl.ports.(log|moved)");
  }

  /// The first two names match classes, and the others do not.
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
}

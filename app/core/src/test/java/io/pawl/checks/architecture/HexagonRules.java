// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static io.pawl.checks.architecture.RuleNames.named;
import static io.pawl.checks.architecture.Uses.neverDependOn;

import com.tngtech.archunit.lang.ArchRule;
import io.pawl.core.NodeBuilder;

/// The hexagon: dependencies point inward, toward the domain. Read these rules first.
final class HexagonRules {
  /// Two applications stand on the same ports, and neither may use the other: the registry by
  /// itself, and the library. Whatever is built on them, such as the `pawl` command, is in no layer
  /// and so off limits.
  static final ArchRule dependencies_point_inward =
      layeredArchitecture()
          .consideringOnlyDependenciesInAnyPackage("io.pawl..")
          .layer("domain")
          .definedBy("io.pawl.domain..")
          .layer("ports")
          .definedBy("io.pawl.ports..")
          .layer("adapters")
          .definedBy("io.pawl.adapters..")
          .layer("core")
          .definedBy("io.pawl.core..")
          .layer("registry")
          .definedBy("io.pawl.registry..")
          .whereLayer("domain")
          .mayNotAccessAnyLayer()
          .whereLayer("ports")
          .mayOnlyAccessLayers("domain")
          .whereLayer("adapters")
          .mayOnlyAccessLayers("ports", "domain")
          .whereLayer("registry")
          .mayOnlyAccessLayers("adapters", "ports", "domain")
          .whereLayer("core")
          .mayOnlyAccessLayers("adapters", "ports", "domain");

  /// The rest of the library knows only the ports, so replacing an adapter changes one class.
  static final ArchRule only_the_wiring_depends_on_adapters =
      noClasses()
          .that()
          .resideInAPackage("io.pawl.core..")
          .and()
          .doNotBelongToAnyOf(NodeBuilder.class)
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.pawl.adapters..");

  /// Its applier, its snapshots and its writer would work with any log and any engine.
  static final ArchRule only_the_wiring_of_the_registry_depends_on_adapters =
      classes()
          .that(named("io.pawl.registry.."))
          .and(
              not(
                  named(
                      "io.pawl.registry.Cluster",
                      "io.pawl.registry.Main",
                      "io.pawl.registry.RegistryMember")))
          .should(neverDependOn(named("io.pawl.adapters..")));

  private HexagonRules() {}
}

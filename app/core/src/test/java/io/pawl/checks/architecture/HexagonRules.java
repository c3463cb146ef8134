// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.lang.ArchRule;
import io.pawl.core.NodeBuilder;

/** The hexagon: dependencies point inward, toward the domain. Read these rules first. */
final class HexagonRules {
  /**
   * Whatever is built on the library, such as the {@code pawl} command, is in no layer and so off
   * limits.
   */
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
          .whereLayer("domain")
          .mayNotAccessAnyLayer()
          .whereLayer("ports")
          .mayOnlyAccessLayers("domain")
          .whereLayer("adapters")
          .mayOnlyAccessLayers("ports", "domain")
          .whereLayer("core")
          .mayOnlyAccessLayers("adapters", "ports", "domain");

  /** The rest of the library knows only the ports, so replacing an adapter changes one class. */
  static final ArchRule only_the_wiring_depends_on_adapters =
      noClasses()
          .that()
          .resideInAPackage("io.pawl.core..")
          .and()
          .doNotBelongToAnyOf(NodeBuilder.class)
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.pawl.adapters..");

  private HexagonRules() {}
}

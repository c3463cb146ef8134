// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static io.pawl.checks.architecture.RuleNames.named;
import static io.pawl.checks.architecture.Uses.neverDependOn;

import com.tngtech.archunit.lang.ArchRule;

/// What each of Pawl's modules may use, within the layers of [HexagonRules].
final class ModuleRules {
  static final ArchRule modules_depend_only_on_lower_ones =
      layeredArchitecture()
          .consideringOnlyDependenciesInAnyPackage("io.pawl..")
          .ensureAllClassesAreContainedInArchitecture()
          .optionalLayer("testkit")
          .definedBy("io.pawl.ports.testkit")
          .layer("domain")
          .definedBy("io.pawl.domain..")
          .layer("ports")
          .definedBy(
              "io.pawl.ports.kek",
              "io.pawl.ports.log",
              "io.pawl.ports.peers",
              "io.pawl.ports.store",
              "io.pawl.ports.system")
          .layer("support")
          .definedBy("io.pawl.ports.support..")
          .layer("adapters")
          .definedBy("io.pawl.adapters..")
          .layer("registry")
          .definedBy("io.pawl.registry..")
          .layer("protocol")
          .definedBy("io.pawl.core.internal.protocol..")
          .layer("replica")
          .definedBy("io.pawl.core.internal.replica..")
          .layer("kek")
          .definedBy("io.pawl.core.internal.kek..")
          .layer("node")
          .definedBy("io.pawl.core.internal.node..")
          .layer("api")
          .definedBy("io.pawl.core")
          .layer("simulation")
          .definedBy("io.pawl.core.simulation..")
          .whereLayer("ports")
          .mayOnlyAccessLayers("domain")
          .whereLayer("support")
          .mayOnlyAccessLayers("domain", "ports")
          .whereLayer("adapters")
          .mayOnlyAccessLayers("domain", "ports", "support")
          .whereLayer("registry")
          .mayOnlyAccessLayers("domain", "ports", "support", "adapters")
          .whereLayer("protocol")
          .mayOnlyAccessLayers("domain", "ports")
          .whereLayer("replica")
          .mayOnlyAccessLayers("domain", "ports", "support")
          .whereLayer("kek")
          .mayOnlyAccessLayers("domain", "ports", "support", "protocol")
          .whereLayer("node")
          .mayOnlyAccessLayers("domain", "ports", "support", "protocol", "replica")
          .whereLayer("api")
          .mayOnlyAccessLayers(
              "domain", "ports", "support", "adapters", "protocol", "kek", "replica", "node")
          .whereLayer("simulation")
          .mayOnlyAccessLayers("domain", "ports", "support", "replica", "node", "api", "testkit");

  static final ArchRule the_protocol_does_not_reach_the_state_machine =
      ClientRules.doNotReachTheStateMachine("io.pawl.core.internal.protocol..");

  static final ArchRule clients_know_every_error_of_a_node =
      ClientRules.errorsAreKnown(named("io.pawl.."));

  /// In particular, the application that embeds Pawl chooses its own Netty (ADR 0105).
  static final ArchRule the_core_uses_only_the_listed_libraries =
      classes()
          .should(
              neverDependOn(
                  not(
                      resideInAnyPackage(
                          "io.pawl..",
                          "java..",
                          "javax..",
                          "com.sun.nio.file..",
                          "tools.jackson..",
                          "com.github.benmanes.caffeine..",
                          "com.google.common..",
                          "com.google.crypto.tink..",
                          "com.google.errorprone.annotations..",
                          "net.jqwik.api..",
                          "org.apache.ratis..",
                          "org.h2..",
                          "org.jspecify..",
                          "org.opentest4j..",
                          "org.rocksdb..",
                          "org.slf4j..",
                          "software.amazon.."))));

  /// The replica and everything below it run in the simulation, which has no network.
  static final ArchRule the_core_uses_http_only_between_members_and_for_remote_keks =
      classes()
          .that(
              not(
                  named(
                      "io.pawl.core.internal.kek",
                      "io.pawl.core.internal.node.peers",
                      "io.pawl.core.internal.protocol.CloseableHttpClient",
                      "io.pawl.core.internal.protocol.Problem")))
          .should(neverDependOn(resideInAnyPackage("java.net.http..", "com.sun.net.httpserver..")));

  /// Only what that package looks up is checked at startup.
  static final ArchRule only_one_package_of_the_adapters_uses_reflection =
      noClasses()
          .that()
          .resideInAPackage("io.pawl.adapters..")
          .and()
          .resideOutsideOfPackage("io.pawl.adapters.ratis.patches.reflection")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "java.lang.reflect..", "java.lang.invoke..", "com.google.common.reflect..")
          .orShould()
          .callMethod(Class.class, "forName", String.class);

  /// The adapter can be read without the patches, and a fixed Ratis can replace them one at a time.
  /// Their reflection is out of the adapter's reach too.
  static final ArchRule the_patches_to_ratis_have_one_entry_point =
      classes()
          .that(not(named("io.pawl.adapters.ratis.patches..")))
          .should(
              neverDependOn(
                  named("io.pawl.adapters.ratis.patches..")
                      .and(not(named("io.pawl.adapters.ratis.patches.RatisPatches")))));

  private ModuleRules() {}
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.implement;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.pawl.checks.architecture.RuleNames.named;
import static io.pawl.checks.architecture.Uses.neverDependOn;

import com.tngtech.archunit.lang.ArchRule;
import io.pawl.checks.architecture.ClientRules;
import io.pawl.secrets.api.Problems;
import io.pawl.secrets.server.spi.Feature;

/** What the secret store's modules and features may use. */
final class ModuleRules {
  private static final String FEATURE_LIST = "io.pawl.secrets.plugin.Features";
  private static final String FEATURES = "io.pawl.secrets.features..";
  private static final String APPROLE = "io.pawl.secrets.features.approle..";
  private static final String JWT = "io.pawl.secrets.features.jwt..";
  private static final String KUBERNETES = "io.pawl.secrets.features.kubernetes..";
  private static final String KV = "io.pawl.secrets.features.kv..";
  private static final String LOGIN = "io.pawl.secrets.features.login..";
  private static final String OIDC = "io.pawl.secrets.features.oidc..";

  /** The optional layers are those below the secret store, whose classes are not checked here. */
  static final ArchRule modules_depend_only_on_lower_ones =
      layeredArchitecture()
          .consideringOnlyDependenciesInAnyPackage("io.pawl..")
          .ensureAllClassesAreContainedInArchitecture()
          .optionalLayer("domain")
          .definedBy("io.pawl.domain..")
          .optionalLayer("ports")
          .definedBy(
              "io.pawl.ports.kek",
              "io.pawl.ports.log",
              "io.pawl.ports.peers",
              "io.pawl.ports.store",
              "io.pawl.ports.system")
          .optionalLayer("support")
          .definedBy("io.pawl.ports.support..")
          .optionalLayer("adapters")
          .definedBy("io.pawl.adapters..")
          .optionalLayer("protocol")
          .definedBy("io.pawl.core.internal.protocol..")
          .optionalLayer("replica")
          .definedBy("io.pawl.core.internal.replica..")
          .optionalLayer("kek")
          .definedBy("io.pawl.core.internal.kek..")
          .optionalLayer("node")
          .definedBy("io.pawl.core.internal.node..")
          .optionalLayer("operator")
          .definedBy("io.pawl.operator..")
          .optionalLayer("command")
          .definedBy("io.pawl.app..")
          .layer("api")
          .definedBy("io.pawl.secrets.api..")
          .layer("client")
          .definedBy("io.pawl.secrets.client..")
          .layer("server")
          .definedBy("io.pawl.secrets.server..")
          .layer("features")
          .definedBy("io.pawl.secrets.features..")
          .layer("console")
          .definedBy("io.pawl.secrets.console..")
          .layer("plugin")
          .definedBy("io.pawl.secrets.plugin..")
          .whereLayer("api")
          .mayOnlyAccessLayers("domain", "ports", "protocol", "operator")
          .whereLayer("client")
          .mayOnlyAccessLayers("domain", "ports", "support", "protocol", "operator", "api")
          .whereLayer("server")
          .mayOnlyAccessLayers(
              "domain", "ports", "support", "protocol", "operator", "api", "replica", "node")
          .whereLayer("features")
          .mayOnlyAccessLayers("domain", "ports", "support", "protocol", "api", "replica", "server")
          .whereLayer("console")
          .mayOnlyAccessLayers("domain", "protocol", "api", "server")
          .whereLayer("plugin")
          .mayOnlyAccessLayers(
              "domain",
              "ports",
              "support",
              "adapters",
              "protocol",
              "replica",
              "kek",
              "node",
              "operator",
              "command",
              "api",
              "client",
              "server",
              "features",
              "console");

  /** An adapter can be replaced by changing only the wiring. */
  static final ArchRule only_the_wiring_depends_on_adapters =
      classes()
          .that()
          .resideOutsideOfPackage("io.pawl.secrets.plugin")
          .should(neverDependOn(resideInAPackage("io.pawl.adapters..")));

  /** Nothing that a member runs depends on a client. */
  static final ArchRule only_the_subcommands_use_a_client =
      classes()
          .that()
          .resideOutsideOfPackages("io.pawl.secrets.client..", "io.pawl.secrets.plugin.cli..")
          .should(
              neverDependOn(
                  named(
                      "io.pawl.secrets.client..",
                      "io.pawl.operator.HttpTransport",
                      "io.pawl.operator.OperatorClient")));

  static final ArchRule the_client_does_not_reach_the_state_machine =
      ClientRules.doNotReachTheStateMachine("io.pawl.secrets.client..", "io.pawl.secrets.api..");

  /** The errors of the subcommands never reach a client. */
  static final ArchRule the_client_knows_every_error_of_a_node =
      ClientRules.errorsAreListedIn(Problems.SENTINELS, not(named("io.pawl.secrets.plugin.cli..")));

  static final ArchRule only_the_feature_list_names_a_features_entry_point =
      classes()
          .that(not(named(FEATURE_LIST)))
          .and(not(belongTo(assignableTo(Feature.class))))
          .should(neverDependOn(implement(Feature.class)));

  /** A feature can be removed by deleting its package and its line in {@code Features}. */
  static final ArchRule only_the_feature_list_depends_on_features =
      classes()
          .that(not(named(FEATURES, FEATURE_LIST)))
          .should(neverDependOn(resideInAPackage(FEATURES)));

  /** Login methods build on {@code login}, and store secrets as KV values. An ID token is a JWT. */
  static final ArchRule features_are_independent =
      slices()
          .matching("io.pawl.secrets.features.(*)..")
          .should()
          .notDependOnEachOther()
          .ignoreDependency(
              resideInAnyPackage(APPROLE, JWT, KUBERNETES, OIDC), resideInAnyPackage(LOGIN))
          .ignoreDependency(resideInAnyPackage(OIDC), resideInAnyPackage(JWT))
          .ignoreDependency(resideInAnyPackage(LOGIN, KUBERNETES, OIDC), resideInAnyPackage(KV));

  static final ArchRule a_feature_depends_inward =
      layeredArchitecture()
          .consideringOnlyDependenciesInLayers()
          .layer("state")
          .definedBy("io.pawl.secrets.features.*.state..")
          .layer("service")
          .definedBy("io.pawl.secrets.features.*.service..")
          .layer("http")
          .definedBy("io.pawl.secrets.features.*.http..")
          .layer("io")
          .definedBy("io.pawl.secrets.features.*.io..")
          .whereLayer("state")
          .mayNotAccessAnyLayer()
          .whereLayer("service")
          .mayOnlyAccessLayers("state")
          .whereLayer("http")
          .mayOnlyAccessLayers("service", "state")
          .whereLayer("io")
          .mayOnlyAccessLayers("service", "state");

  /** Use cases see verified claims, and cannot parse a JWT without verifying it. */
  static final ArchRule only_the_io_packages_of_features_use_nimbus =
      classes()
          .that()
          .resideOutsideOfPackage("io.pawl.secrets.features.*.io")
          .should(neverDependOn(resideInAPackage("com.nimbusds..")));

  /** The launcher puts it on the class path only for {@code pawl certs}. */
  static final ArchRule nothing_uses_bouncy_castle =
      classes().should(neverDependOn(resideInAPackage("org.bouncycastle..")));

  private ModuleRules() {}
}

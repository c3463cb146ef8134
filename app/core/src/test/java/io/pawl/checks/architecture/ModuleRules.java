// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.pawl.core.KekSource;
import io.pawl.core.NodeBuilder;
import io.pawl.core.internal.kek.KmsConnector;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.ports.testkit.StoreContract;
import io.pawl.secrets.server.spi.Feature;
import java.util.ServiceLoader;

/** Which modules and features may depend on which. Part of {@link ArchitectureTest}. */
final class ModuleRules {
  static final String[] CORE = {
    "io.pawl.domain..", "io.pawl.ports..", "io.pawl.adapters..", "io.pawl.core.."
  };

  static final String SIMULATION = "io.pawl.core..simulation..";

  private static final String FEATURES = "io.pawl.secrets.features..";
  private static final String APPROLE = "io.pawl.secrets.features.approle..";
  private static final String JWT = "io.pawl.secrets.features.jwt..";
  private static final String KUBERNETES = "io.pawl.secrets.features.kubernetes..";
  private static final String KV = "io.pawl.secrets.features.kv..";
  private static final String LOGIN = "io.pawl.secrets.features.login..";
  private static final String OIDC = "io.pawl.secrets.features.oidc..";

  /**
   * The layers are optional only because the planted violations do not fill them all. {@link
   * RuleNames} checks that none is empty in the real code.
   */
  @ArchTest
  static final ArchRule modules_depend_only_on_lower_layers =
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
          .optionalLayer("replica")
          .definedBy("io.pawl.core.internal.replica..")
          .optionalLayer("protocol")
          .definedBy("io.pawl.core.internal.protocol..")
          .optionalLayer("operator")
          .definedBy("io.pawl.operator..")
          .optionalLayer("api")
          .definedBy("io.pawl.secrets.api..")
          .optionalLayer("client")
          .definedBy("io.pawl.secrets.client..")
          .optionalLayer("kek")
          .definedBy("io.pawl.core.internal.kek..")
          .optionalLayer("server")
          .definedBy("io.pawl.secrets.server..")
          .optionalLayer("features")
          .definedBy("io.pawl.secrets.features..")
          .optionalLayer("console")
          .definedBy("io.pawl.secrets.console..")
          .optionalLayer("node")
          .definedBy("io.pawl.core.internal.node..")
          .optionalLayer("core API")
          .definedBy("io.pawl.core")
          .optionalLayer("simulation")
          .definedBy(SIMULATION)
          .optionalLayer("app")
          .definedBy("io.pawl.app..", "io.pawl.secrets.plugin..")
          .whereLayer("domain")
          .mayNotAccessAnyLayer()
          .whereLayer("ports")
          .mayOnlyAccessLayers("domain")
          .whereLayer("support")
          .mayOnlyAccessLayers("domain", "ports")
          .whereLayer("adapters")
          .mayOnlyAccessLayers("domain", "ports", "support")
          .whereLayer("replica")
          .mayOnlyAccessLayers("domain", "ports", "support")
          .whereLayer("protocol")
          .mayOnlyAccessLayers("domain", "ports")
          .whereLayer("operator")
          .mayOnlyAccessLayers("domain", "ports", "support", "protocol")
          .whereLayer("api")
          .mayOnlyAccessLayers("domain", "ports", "protocol", "operator")
          .whereLayer("client")
          .mayOnlyAccessLayers("domain", "ports", "support", "protocol", "operator", "api")
          .whereLayer("kek")
          .mayOnlyAccessLayers("domain", "ports", "support", "protocol")
          .whereLayer("server")
          .mayOnlyAccessLayers(
              "domain", "ports", "support", "protocol", "operator", "api", "replica", "node")
          .whereLayer("features")
          .mayOnlyAccessLayers(
              "domain", "ports", "support", "protocol", "operator", "api", "replica", "server")
          .whereLayer("console")
          .mayOnlyAccessLayers("domain", "protocol", "operator", "api", "server")
          .whereLayer("node")
          .mayOnlyAccessLayers("domain", "ports", "support", "protocol", "replica")
          .whereLayer("core API")
          .mayOnlyAccessLayers("domain", "ports", "adapters", "protocol", "kek", "replica", "node")
          .whereLayer("core API")
          .mayOnlyBeAccessedByLayers("simulation", "app")
          .whereLayer("simulation")
          .mayOnlyAccessLayers("domain", "ports", "support", "replica", "core API")
          .whereLayer("simulation")
          .mayNotBeAccessedByAnyLayer()
          .ignoreDependency(
              resideInAnyPackage(SIMULATION),
              resideInAnyPackage(StoreContract.class.getPackageName()));

  /** The core builds, and is useful, without the secret store. */
  @ArchTest
  static final ArchRule the_core_does_not_depend_on_the_secret_store =
      noClasses()
          .that()
          .resideInAnyPackage(CORE)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.pawl.secrets..", "io.pawl.app..");

  /** An adapter can be replaced by changing only the wiring. */
  @ArchTest
  static final ArchRule only_the_wiring_depends_on_adapters =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "io.pawl.adapters..", "io.pawl.secrets.plugin", "io.pawl.app.cli..")
          .and()
          .doNotBelongToAnyOf(NodeBuilder.class)
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.pawl.adapters..");

  /** Nothing that a member runs depends on the client. */
  @ArchTest
  static final ArchRule only_the_cli_uses_the_client =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.pawl.secrets.client..", "io.pawl.secrets.plugin.cli..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.pawl.secrets.client..");

  /** The client shares the domain's jar with the state machine, so Maven cannot enforce this. */
  @ArchTest
  static final ArchRule the_client_does_not_reach_the_state_machine =
      noClasses()
          .that()
          .resideInAnyPackage(
              "io.pawl.secrets.client..",
              "io.pawl.secrets.api..",
              "io.pawl.core.internal.protocol..")
          .should()
          .transitivelyDependOnClassesThat()
          .belongToAnyOf(State.class, Command.class, Slice.class);

  @ArchTest
  static final ArchRule only_the_feature_list_names_a_features_entry_point =
      noClasses()
          .that()
          .doNotBelongToAnyOf(Features.class)
          .and(not(belongTo(assignableTo(Feature.class))))
          .should()
          .dependOnClassesThat()
          .implement(Feature.class);

  /** A feature can be removed by deleting its package and its line in {@link Features}. */
  @ArchTest
  static final ArchRule only_the_feature_list_depends_on_features =
      noClasses()
          .that()
          .resideOutsideOfPackage(FEATURES)
          .and()
          .doNotBelongToAnyOf(Features.class)
          .should()
          .dependOnClassesThat()
          .resideInAPackage(FEATURES);

  /** Login methods build on {@code login}, and store secrets as KV values. An ID token is a JWT. */
  @ArchTest
  static final ArchRule features_are_independent =
      slices()
          .matching("io.pawl.secrets.features.(*)..")
          .should()
          .notDependOnEachOther()
          .ignoreDependency(
              resideInAnyPackage(APPROLE, JWT, KUBERNETES, OIDC), resideInAnyPackage(LOGIN))
          .ignoreDependency(resideInAnyPackage(OIDC), resideInAnyPackage(JWT))
          .ignoreDependency(resideInAnyPackage(LOGIN, KUBERNETES, OIDC), resideInAnyPackage(KV));

  @ArchTest
  static final ArchRule a_feature_depends_inward =
      layeredArchitecture()
          .consideringOnlyDependenciesInLayers()
          .optionalLayer("state")
          .definedBy("io.pawl.secrets.features.*.state..")
          .optionalLayer("service")
          .definedBy("io.pawl.secrets.features.*.service..")
          .optionalLayer("http")
          .definedBy("io.pawl.secrets.features.*.http..")
          .optionalLayer("io")
          .definedBy("io.pawl.secrets.features.*.io..")
          .whereLayer("service")
          .mayOnlyBeAccessedByLayers("http", "io")
          .whereLayer("http")
          .mayNotBeAccessedByAnyLayer()
          .whereLayer("io")
          .mayNotBeAccessedByAnyLayer();

  /** Members may have different adapters, but with different features they would diverge. */
  @ArchTest
  static final ArchRule only_storage_engines_and_kek_providers_are_discovered =
      noClasses()
          .that()
          .doNotHaveFullyQualifiedName("io.pawl.core.internal.node.directory.Engines")
          .and()
          .doNotHaveFullyQualifiedName("io.pawl.app.cli.command.InstalledPlugin")
          .and()
          .doNotBelongToAnyOf(KekSource.class, KmsConnector.class)
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(ServiceLoader.class);

  private ModuleRules() {}
}

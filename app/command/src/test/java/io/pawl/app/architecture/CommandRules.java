// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static io.pawl.checks.architecture.RuleNames.named;
import static io.pawl.checks.architecture.Uses.neverDependOn;

import com.tngtech.archunit.lang.ArchRule;
import io.pawl.checks.architecture.ClientRules;

/// What the `pawl` command and its HTTP client may use.
final class CommandRules {
  static final ArchRule modules_depend_only_on_lower_ones =
      layeredArchitecture()
          .consideringOnlyDependenciesInAnyPackage("io.pawl..")
          .ensureAllClassesAreContainedInArchitecture()
          .optionalLayer("shared")
          .definedBy(
              "io.pawl.domain..",
              "io.pawl.ports.kek",
              "io.pawl.ports.log",
              "io.pawl.ports.peers",
              "io.pawl.ports.store",
              "io.pawl.ports.system",
              "io.pawl.ports.support..",
              "io.pawl.core.internal.protocol..")
          .optionalLayer("node")
          .definedBy(
              "io.pawl.adapters..",
              "io.pawl.core",
              "io.pawl.core.internal.kek..",
              "io.pawl.core.internal.node..",
              "io.pawl.core.internal.replica..")
          .optionalLayer("registry")
          .definedBy("io.pawl.registry..")
          .layer("client")
          .definedBy("io.pawl.app.client..")
          .layer("command")
          .definedBy("io.pawl.app", "io.pawl.app.cli..", "io.pawl.app.demo..")
          .whereLayer("client")
          .mayOnlyAccessLayers("shared")
          .whereLayer("command")
          .mayOnlyAccessLayers("shared", "node", "registry", "client");

  /// The offline commands read a member's log.
  static final ArchRule only_the_subcommands_depend_on_adapters =
      classes()
          .that()
          .resideOutsideOfPackage("io.pawl.app.cli..")
          .should(neverDependOn(resideInAPackage("io.pawl.adapters..")));

  static final ArchRule the_client_does_not_reach_the_state_machine =
      ClientRules.doNotReachTheStateMachine("io.pawl.app.client..");

  /// The launcher puts it on the class path only for `pawl certs`.
  static final ArchRule only_the_certs_command_uses_bouncy_castle =
      classes()
          .that(
              not(
                  named(
                      "io.pawl.app.cli.certs.CertificateAuthority",
                      "io.pawl.app.cli.certs.CertificateFiles")))
          .should(neverDependOn(resideInAPackage("org.bouncycastle..")));

  private CommandRules() {}
}

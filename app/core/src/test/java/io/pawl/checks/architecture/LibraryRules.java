// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static io.pawl.checks.architecture.RuleNames.named;
import static io.pawl.checks.architecture.Uses.neverDependOn;

import com.google.common.cache.CacheBuilder;
import com.tngtech.archunit.lang.ArchRule;
import java.util.ServiceLoader;

/// Libraries that only a few classes may use.
public final class LibraryRules {
  /// The node has these libraries on its class path only for the listener's sake.
  static final ArchRule only_the_adapter_and_the_peer_listener_use_the_libraries_inside_ratis =
      classes()
          .that(
              not(
                  named(
                      "io.pawl.adapters.ratis..", "io.pawl.core.internal.node.peers.PeerListener")))
          .should(neverDependOn(resideInAPackage("org.apache.ratis.thirdparty..")));

  /// These classes may change with any release of Ratis.
  static final ArchRule only_the_patches_use_ratis_internals =
      classes()
          .that(not(named("io.pawl.adapters.ratis.patches..")))
          .should(
              neverDependOn(
                  resideInAnyPackage(
                      "org.apache.ratis.server.impl..",
                      "org.apache.ratis.server.leader..",
                      "org.apache.ratis.grpc.server..")));

  /// In Guava's caches, a client that can choose colliding keys slows down every lookup.
  public static final ArchRule nothing_uses_guavas_caches =
      classes().should(neverDependOn(belongToAnyOf(CacheBuilder.class)));

  /// Members may have different adapters, but with different commands they would diverge.
  public static final ArchRule only_storage_engines_and_kek_providers_are_discovered =
      classes()
          .that(
              not(
                  named(
                      "io.pawl.core.KekSource",
                      "io.pawl.core.internal.kek.KmsConnector",
                      "io.pawl.core.internal.node.directory.Engines")))
          .should(neverDependOn(belongToAnyOf(ServiceLoader.class)));

  private LibraryRules() {}
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongTo;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.pawl.secrets.plugin.ModuleRules.CORE;
import static io.pawl.secrets.plugin.RuleNames.named;

import com.google.common.cache.CacheBuilder;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.pawl.ports.support.StreamingCipher;
import io.pawl.secrets.features.jwt.io.NimbusJwtVerifier;
import io.pawl.secrets.features.login.io.ProviderClient;
import io.pawl.secrets.features.oidc.io.NimbusOidcProvider;

/** Which classes may use which libraries. Part of {@link ArchitectureTest}. */
final class LibraryRules {
  /** The replica and everything below it run in the simulation, which has no network. */
  @ArchTest
  static final ArchRule the_core_uses_http_only_between_members_and_for_remote_keks =
      noClasses()
          .that()
          .resideInAnyPackage(CORE)
          .and()
          .resideOutsideOfPackages("io.pawl.core.internal.node.peers", "io.pawl.core.internal.kek")
          .and(
              not(
                  belongTo(
                      named(
                          "io.pawl.core.internal.node.JoinClient",
                          "io.pawl.core.internal.protocol.CloseableHttpClient",
                          "io.pawl.core.internal.protocol.Problem"))))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("java.net.http..", "com.sun.net.httpserver..");

  /** The application that embeds the core chooses the version of Netty (ADR 0105). */
  @ArchTest
  static final ArchRule the_core_does_not_use_the_applications_netty =
      noClasses()
          .that()
          .resideInAnyPackage(CORE)
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.netty..");

  /** The node has these libraries on its class path only for the listener's sake. */
  @ArchTest
  static final ArchRule only_the_adapter_and_the_peer_listener_use_the_libraries_inside_ratis =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.pawl.adapters.ratis..")
          .and(not(belongTo(named("io.pawl.core.internal.node.peers.PeerListener"))))
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.apache.ratis.thirdparty..");

  /** These classes may change with any release of Ratis. */
  @ArchTest
  static final ArchRule only_the_patches_use_ratis_internals =
      noClasses()
          .that(
              not(
                  belongTo(
                      named(
                          "io.pawl.adapters.ratis.PatchedRpc",
                          "io.pawl.adapters.ratis.election.CandidateRpc",
                          "io.pawl.adapters.ratis.election.RaftState",
                          "io.pawl.adapters.ratis.replication.AppendStream",
                          "io.pawl.adapters.ratis.replication.Leadership",
                          "io.pawl.adapters.ratis.replication.ObservedLeaderState",
                          "io.pawl.adapters.ratis.replication.ReadConfirmation",
                          "io.pawl.adapters.ratis.replication.ResendingAppender",
                          "io.pawl.adapters.ratis.snapshot.SnapshotSender",
                          "io.pawl.adapters.ratis.snapshot.SnapshotStream",
                          "io.pawl.adapters.ratis.transport.PeerAddresses",
                          "io.pawl.adapters.ratis.transport.Reconnector"))))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "org.apache.ratis.server.impl..",
              "org.apache.ratis.server.leader..",
              "org.apache.ratis.grpc.server..");

  /** Only what that package looks up is checked at startup. */
  @ArchTest
  static final ArchRule only_one_package_of_the_adapters_uses_reflection =
      noClasses()
          .that()
          .resideInAPackage("io.pawl.adapters..")
          .and()
          .resideOutsideOfPackage("io.pawl.adapters.ratis.reflection")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "java.lang.reflect..", "java.lang.invoke..", "com.google.common.reflect..")
          .orShould()
          .callMethod(Class.class, "forName", String.class);

  /** Tink is an optional dependency, and most commands start without loading it. */
  @ArchTest
  static final ArchRule only_two_ciphers_use_tink =
      noClasses()
          .that()
          .doNotBelongToAnyOf(StreamingCipher.class)
          .and()
          .doNotHaveFullyQualifiedName("io.pawl.core.internal.replica.store.RowCipher")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("com.google.crypto.tink..");

  /** The SDK is large, and is loaded only when a KEK in AWS KMS is opened. */
  @ArchTest
  static final ArchRule only_the_kms_client_uses_the_aws_sdk =
      noClasses()
          .that(not(belongTo(named("io.pawl.core.internal.kek.aws.AwsKmsClient"))))
          .should()
          .dependOnClassesThat()
          .resideInAPackage("software.amazon..");

  /** Use cases see verified claims, and cannot parse a JWT without verifying it. */
  @ArchTest
  static final ArchRule only_the_io_packages_of_features_use_nimbus =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.pawl.secrets.features.*.io")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("com.nimbusds..");

  /** The launcher puts it on the class path only for {@code pawl certs}. */
  @ArchTest
  static final ArchRule only_the_certs_command_uses_bouncy_castle =
      noClasses()
          .that(
              not(
                  named(
                      "io.pawl.app.cli.certs.CertificateAuthority",
                      "io.pawl.app.cli.certs.CertificateDirectory")))
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.bouncycastle..");

  /**
   * In Guava's caches, a client that can choose colliding keys slows down every lookup. The
   * exceptions hold at most 256 identity providers.
   */
  @ArchTest
  static final ArchRule only_the_clients_of_identity_providers_use_guavas_caches =
      noClasses()
          .that()
          .doNotBelongToAnyOf(
              NimbusJwtVerifier.class, NimbusOidcProvider.class, ProviderClient.class)
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(CacheBuilder.class);

  private LibraryRules() {}
}

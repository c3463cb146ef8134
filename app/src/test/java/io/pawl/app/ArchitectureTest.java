// SPDX-License-Identifier: Apache-2.0
package io.pawl.app;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.toSet;

import com.google.common.cache.CacheBuilder;
import com.google.common.util.concurrent.Uninterruptibles;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.junit.LocationProvider;
import com.tngtech.archunit.lang.ArchRule;
import io.pawl.app.cli.command.CliError;
import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.store.BatchWriter;
import io.pawl.core.internal.replica.store.CachedStore;
import io.pawl.core.internal.replica.store.EncryptedStore;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.State;
import io.pawl.domain.row.OrderedBytes;
import io.pawl.domain.seal.NonceSequence;
import io.pawl.domain.seal.Receipts;
import io.pawl.domain.seal.SharedCounter;
import io.pawl.ports.log.Applier;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.log.Snapshots;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.InterceptedStore;
import io.pawl.ports.support.StreamingCipher;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.ports.system.Scheduler;
import io.pawl.secrets.api.Problems;
import io.pawl.secrets.features.jwt.io.NimbusJwtVerifier;
import io.pawl.secrets.features.login.io.ProviderClient;
import io.pawl.secrets.features.oidc.io.NimbusOidcProvider;
import io.pawl.secrets.server.audit.AuditLog;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.state.policy.Acl;
import io.pawl.secrets.server.state.policy.Permission;
import java.time.InstantSource;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Enforces the dependency rules in docs/design/architecture.md. */
@AnalyzeClasses(
    locations = ArchitectureTest.OwnModules.class,
    importOptions = {
      ImportOption.DoNotIncludeTests.class,
      ArchitectureTest.WithoutTestSupport.class
    })
class ArchitectureTest {
  private static final Set<String> NONDETERMINISTIC_METHODS =
      Set.of(
          "now",
          "currentTimeMillis",
          "nanoTime",
          "random",
          "randomUUID",
          "getenv",
          "getProperty",
          "identityHashCode");

  /** Everything in the directory {@code app}. */
  private static final String[] APP = {"io.pawl.app..", "io.pawl.core..", "io.pawl.secrets.."};

  private static final String[] USE_CASES = {
    "io.pawl..service..",
    "io.pawl.core.internal.replica.(clock|cluster|jobs|keys)",
    "io.pawl.secrets.server.pipeline.."
  };

  /** Given a package name instead, ArchUnit would list the contents of every library. */
  static final class OwnModules implements LocationProvider {
    @Override
    public Set<Location> get(Class<?> test) {
      return test.getClassLoader().resources("io/pawl").map(Location::of).collect(toSet());
    }
  }

  static final class WithoutTestSupport implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return !location.contains("-tests.jar") && !location.contains("/io/pawl/ports/testkit/");
    }
  }

  @ArchTest static final ArchTests modules = ArchTests.in(ModuleRules.class);
  @ArchTest static final ArchTests commands = ArchTests.in(CommandRules.class);
  @ArchTest static final ArchTests structure = ArchTests.in(StructureRules.class);
  @ArchTest static final ArchTests allowlists = ArchTests.in(AllowlistRules.class);

  /** The client would report any other error as unknown, and the error reference would omit it. */
  @ArchTest
  static final ArchRule the_client_knows_every_error_of_a_node =
      classes()
          .that()
          .implement(Sentinel.class)
          .and()
          .doNotBelongToAnyOf(CliError.class)
          .should(
              be(
                  describe(
                      "listed in Problems.SENTINELS",
                      type ->
                          Problems.SENTINELS.stream()
                              .map(Sentinel::getClass)
                              .anyMatch(type::isEquivalentTo))));

  /**
   * An application's callbacks may block the JDK's timer thread, so the core uses {@code Timers}.
   */
  @ArchTest
  static final ArchRule the_core_does_not_use_the_jdks_timer =
      noClasses()
          .that()
          .resideInAnyPackage(
              "io.pawl.adapters..", "io.pawl.ports..", "io.pawl.core.internal.(node|replica)..")
          .should()
          .callMethodWhere(
              describe(
                  "it is a timed method of CompletableFuture",
                  call ->
                      call.getTargetOwner().isEquivalentTo(CompletableFuture.class)
                          && call.getName()
                              .matches("orTimeout|completeOnTimeout|delayedExecutor")));

  /** Replicas stay identical only if every write comes from the log or a snapshot. */
  @ArchTest
  static final ArchRule only_the_applier_writes_to_the_store =
      noClasses()
          .that()
          .doNotBelongToAnyOf(
              StoreApplier.class,
              BatchWriter.class,
              InterceptedStore.class,
              CachedStore.class,
              EncryptedStore.class)
          .and()
          .doNotHaveFullyQualifiedName("io.pawl.app.demo.StoreTampering")
          .should()
          .callMethodWhere(
              describe(
                  "it commits to a store",
                  call ->
                      call.getTarget().getName().equals("commit")
                          && call.getTarget()
                              .getOwner()
                              .isAssignableTo(WriterRegistryStore.class)));

  /** A sequence created any other way could repeat the nonces of one that is in use. */
  @ArchTest
  static final ArchRule only_a_confirmed_registration_creates_a_nonce_sequence =
      noClasses()
          .that()
          .doNotBelongToAnyOf(Receipts.class, SharedCounter.class, NonceSequence.class)
          .should()
          .accessTargetWhere(
              describe(
                  "it creates a nonce sequence",
                  access -> createsNonceSequence(access.getTarget())));

  /** Use cases can be tested and simulated without a network, a disk or a wire format. */
  @ArchTest
  static final ArchRule use_cases_do_io_only_through_ports =
      noClasses()
          .that()
          .resideInAnyPackage(USE_CASES)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.netty..",
              "java.net..",
              "javax.net..",
              "java.io..",
              "java.nio.file..",
              "java.nio.channels..",
              "com.fasterxml..",
              "tools.jackson..",
              "io.pawl.core.internal.protocol.json..",
              "io.pawl.secrets.server.http..");

  /** Time, threads and randomness come from {@code Scheduler} and {@code Entropy}. */
  @ArchTest
  static final ArchRule use_cases_are_deterministic_and_never_block =
      noClasses()
          .that()
          .resideInAnyPackage(USE_CASES)
          .should()
          .accessTargetWhere(
              JavaAccess.Predicates.target(
                  describe(
                      "it is nondeterministic or blocks",
                      ArchitectureTest::isNondeterministicOrBlocking)));

  /** One member's wall clock may be wrong, so nothing that expires or is stored may rely on it. */
  @ArchTest
  static final ArchRule the_unchecked_wall_clock_is_only_compared_and_logged =
      noClasses()
          .that()
          .resideInAnyPackage(USE_CASES)
          .and()
          .haveNameNotMatching(".*[.](TrustedClock|ClockMonitor|RequestAudit)")
          .should()
          .callMethod(Scheduler.class, "millis");

  /** A proposal from anywhere else would lack the guard that rechecks its authorization. */
  @ArchTest
  static final ArchRule the_secret_store_proposes_only_through_a_guard =
      noClasses()
          .that()
          .resideInAnyPackage(APP)
          .and()
          .resideOutsideOfPackages(
              "io.pawl.core.internal.replica..", "io.pawl.core.internal.node..")
          .and()
          .doNotHaveFullyQualifiedName("io.pawl.secrets.server.pipeline.Execution")
          .should()
          .accessTargetWhere(
              JavaAccess.Predicates.target(
                  describe("it proposes without a guard", ArchitectureTest::proposesDirectly)));

  /**
   * A job proposes without a guard, so it must act only on the replicated state, and never for a
   * request. Check that before listing another class here.
   */
  @ArchTest
  static final ArchRule only_the_listed_classes_run_jobs =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.pawl.core.internal.replica..")
          .and()
          .haveNameNotMatching(".*[.](Server|TransitFeature)")
          .should()
          .accessTargetWhere(
              describe("it schedules a job", access -> access.getName().equals("onLeader")));

  /** A route can only select an operation, so it cannot bypass the pipeline. */
  @ArchTest
  static final ArchRule routes_do_not_touch_the_state_or_the_log =
      noClasses()
          .that()
          .resideInAPackage("io.pawl..http..")
          .should()
          .dependOnClassesThat(
              belongToAnyOf(
                  State.class,
                  OrderedBytes.class,
                  WriterRegistryStore.class,
                  Applier.class,
                  Snapshots.class,
                  Command.class,
                  Proposal.class,
                  ReplicatedLog.class,
                  RunningLog.class,
                  Replica.class));

  @ArchTest
  static final ArchRule the_two_apis_are_independent =
      slices().matching("io.pawl.secrets.server.http.(*)..").should().notDependOnEachOther();

  /** {@code Context} has no public constructor, so the compiler also prevents creating one. */
  @ArchTest
  static final ArchRule only_the_pipeline_authorizes_and_audits =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "io.pawl.secrets.server.pipeline..", "io.pawl.secrets.server.state.policy..")
          .and()
          .areNotAssignableTo(AuditLog.class)
          .should()
          .accessTargetWhere(
              JavaAccess.Predicates.target(
                  describe(
                      "it authorizes, audits or creates a context",
                      ArchitectureTest::isReservedForPipeline)));

  /** These classes may change with any release of Ratis. */
  @ArchTest
  static final ArchRule only_the_patches_use_ratis_internals =
      noClasses()
          .that()
          .haveNameNotMatching(
              "io.pawl.adapters.ratis.(PatchedRpc|transport.Reconnector"
                  + "|election.(CandidateRpc|RaftState)|snapshot.(SnapshotSender|SnapshotStream)"
                  + "|replication.(AppendStream|Leadership|ObservedLeaderState|ReadConfirmation"
                  + "|ResendingAppender))([$].*)?")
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
          .that()
          .haveNameNotMatching(".*[.]AwsKmsClient([$].*)?")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("software.amazon..");

  /** Use cases see verified claims, and cannot parse a JWT without verifying it. */
  @ArchTest
  static final ArchRule only_the_infrastructure_uses_nimbus =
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
          .that()
          .haveNameNotMatching(".*[.]certs[.]Certificate(Authority|Directory)")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.bouncycastle..");

  /**
   * In Guava's caches, a client that can choose colliding keys slows down every lookup. The
   * exceptions hold at most 256 identity providers.
   */
  @ArchTest
  static final ArchRule caches_withstand_colliding_keys =
      noClasses()
          .that()
          .resideInAnyPackage(APP)
          .and()
          .doNotBelongToAnyOf(
              NimbusJwtVerifier.class, NimbusOidcProvider.class, ProviderClient.class)
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(CacheBuilder.class);

  private static boolean proposesDirectly(AccessTarget target) {
    JavaClass owner = target.getOwner();
    return owner.getPackageName().equals("io.pawl.core.internal.replica.database")
        || (target.getName().equals("propose")
            && (owner.isAssignableTo(ReplicatedLog.class) || owner.isEquivalentTo(Replica.class)));
  }

  private static boolean createsNonceSequence(AccessTarget target) {
    return target.getName().equals(JavaConstructor.CONSTRUCTOR_NAME)
        && target.getOwner().isEquivalentTo(NonceSequence.class);
  }

  private static boolean isNondeterministicOrBlocking(AccessTarget target) {
    JavaClass owner = target.getOwner();
    String name = target.getName();
    if (owner.isAssignableTo(Future.class)) {
      // Without an executor, the asynchronous methods use the common pool.
      return name.matches("join|get|orTimeout|completeOnTimeout|delayedExecutor")
          || (name.endsWith("Async") && !target.getFullName().contains("Executor"));
    }
    return (owner.getPackageName().startsWith("java.")
            && (NONDETERMINISTIC_METHODS.contains(name) || name.matches("parallel.*|wait|await")))
        || Stream.of(
                Thread.class,
                Executors.class,
                ForkJoinPool.class,
                Random.class,
                SystemEntropy.class,
                InstantSource.class,
                LockSupport.class,
                Uninterruptibles.class)
            .anyMatch(owner::isAssignableTo);
  }

  private static boolean isReservedForPipeline(AccessTarget target) {
    JavaClass owner = target.getOwner();
    return (owner.isAssignableTo(Permission.class) && target.getName().equals("isGrantedTo"))
        || (owner.isEquivalentTo(Acl.class) && target.getName().equals("permits"))
        || (owner.isAssignableTo(AuditLog.class) && target.getName().startsWith("append"))
        || (owner.isAssignableTo(Context.class)
            && target.getName().equals(JavaConstructor.CONSTRUCTOR_NAME));
  }
}

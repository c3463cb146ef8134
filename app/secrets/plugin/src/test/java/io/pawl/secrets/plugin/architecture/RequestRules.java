// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.pawl.secrets.plugin.ModuleRules.CORE;
import static io.pawl.secrets.plugin.ModuleRules.SIMULATION;
import static io.pawl.secrets.plugin.RuleNames.named;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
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
import io.pawl.core.internal.replica.store.RewritableStore;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.State;
import io.pawl.domain.seal.NonceSequence;
import io.pawl.domain.seal.Receipts;
import io.pawl.domain.seal.SharedCounter;
import io.pawl.ports.log.Applier;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.log.Snapshots;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.InterceptedStore;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.ports.system.Scheduler;
import io.pawl.secrets.api.Problems;
import io.pawl.secrets.plugin.cli.command.SecretCliError;
import io.pawl.secrets.server.audit.AuditLog;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.state.policy.Acl;
import io.pawl.secrets.server.state.policy.Permission;
import java.time.InstantSource;
import java.util.List;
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

  /** The classes that declare rules. */
  static final List<Class<?>> RULE_SETS =
      List.of(
          ArchitectureTest.class,
          AllowlistRules.class,
          CommandRules.class,
          LibraryRules.class,
          ModuleRules.class,
          StructureRules.class);

  private static final String[] USE_CASES = {
    "io.pawl..service..",
    "io.pawl.core.internal.replica.clock",
    "io.pawl.core.internal.replica.cluster",
    "io.pawl.core.internal.replica.jobs",
    "io.pawl.core.internal.replica.keys",
    "io.pawl.core.internal.node.routes",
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
  @ArchTest static final ArchTests libraries = ArchTests.in(LibraryRules.class);

  /** After a move or a rename, a rule with a stale name would pass without checking anything. */
  @ArchTest
  static void every_name_in_a_rule_matches_a_class(JavaClasses classes) {
    assertThat(RULE_SETS.stream().flatMap(rules -> RuleNames.unmatched(rules, classes)))
        .as("Names in the rules that match no class. Update or remove them.")
        .isEmpty();
  }

  /** The client would report any other error as unknown, and the error reference would omit it. */
  @ArchTest
  static final ArchRule the_client_knows_every_error_of_a_node =
      classes()
          .that()
          .implement(Sentinel.class)
          .and()
          .doNotBelongToAnyOf(CliError.class, SecretCliError.class)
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
          .resideInAnyPackage(CORE)
          .should()
          .accessTargetWhere(
              describe(
                  "it is a timed method of CompletableFuture",
                  access ->
                      access.getTargetOwner().isEquivalentTo(CompletableFuture.class)
                          && access
                              .getName()
                              .matches("orTimeout|completeOnTimeout|delayedExecutor")));

  /**
   * Replicas stay identical only if every write comes from the log or a snapshot. The decorators
   * pass on the applier's writes, and the demo and the simulation corrupt stores on purpose.
   */
  @ArchTest
  static final ArchRule only_the_applier_writes_to_the_store =
      noClasses()
          .that()
          .doNotBelongToAnyOf(
              StoreApplier.class,
              BatchWriter.class,
              InterceptedStore.class,
              CachedStore.class,
              RewritableStore.class,
              EncryptedStore.class)
          .and()
          .doNotHaveFullyQualifiedName("io.pawl.core.internal.replica.store.StoreCopy")
          .and()
          .doNotHaveFullyQualifiedName("io.pawl.app.demo.StoreTampering")
          .and()
          .resideOutsideOfPackage(SIMULATION)
          .should()
          .accessTargetWhere(
              describe(
                  "it commits to a store",
                  access ->
                      access.getName().equals("commit")
                          && access.getTargetOwner().isAssignableTo(WriterRegistryStore.class)));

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
  static final ArchRule use_cases_only_compare_and_log_the_unchecked_wall_clock =
      noClasses()
          .that()
          .resideInAnyPackage(USE_CASES)
          .and(
              not(
                  named(
                      "io.pawl.core.internal.replica.clock.TrustedClock",
                      "io.pawl.core.internal.replica.cluster.ClockMonitor",
                      "io.pawl.secrets.server.pipeline.RequestAudit")))
          .should()
          .accessTargetWhere(
              describe(
                  "it reads the wall clock",
                  access ->
                      access.getName().equals("millis")
                          && access.getTargetOwner().isAssignableTo(Scheduler.class)));

  /**
   * A proposal from anywhere else would lack the guard that rechecks its authorization. That
   * includes the KEK providers and the protocol, which the secret store calls.
   */
  @ArchTest
  static final ArchRule the_secret_store_proposes_only_through_a_guard =
      noClasses()
          .that()
          .resideInAnyPackage(
              "io.pawl.app.cli..",
              "io.pawl.secrets..",
              "io.pawl.core.internal.kek..",
              "io.pawl.core.internal.protocol..")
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
          .and(
              not(
                  named(
                      "io.pawl.secrets.server.Server",
                      "io.pawl.secrets.features.transit.TransitFeature")))
          .should()
          .accessTargetWhere(
              describe("it schedules a job", access -> access.getName().equals("onLeader")));

  /** A route can only select an operation, so it cannot bypass the pipeline. */
  @ArchTest
  static final ArchRule the_secret_stores_routes_do_not_touch_the_state_or_the_log =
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
  static final ArchRule the_two_http_apis_are_independent =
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

  private static boolean proposesDirectly(AccessTarget target) {
    JavaClass owner = target.getOwner();
    return owner.getPackageName().equals("io.pawl.core")
        || owner.getPackageName().equals("io.pawl.core.internal.replica.call")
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

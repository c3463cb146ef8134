// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.pawl.checks.architecture.RuleNames.named;
import static io.pawl.checks.architecture.Uses.never;
import static io.pawl.checks.architecture.Uses.neverDependOn;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.lang.ArchRule;
import io.pawl.checks.architecture.DeterminismRules;
import io.pawl.checks.architecture.WriteRules;
import io.pawl.core.internal.replica.Replica;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.State;
import io.pawl.ports.log.Applier;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.log.Snapshots;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.secrets.server.audit.AuditLog;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.state.policy.Acl;
import io.pawl.secrets.server.state.policy.Permission;

/** What each stage of a request may do: its route, the pipeline, its use case and its command. */
final class RequestRules {
  private static final DescribedPredicate<JavaClass> USE_CASES =
      resideInAnyPackage("io.pawl.secrets..service..", "io.pawl.secrets.server.pipeline..");

  /** The code that applies commands, and the errors with which it refuses them. */
  private static final DescribedPredicate<JavaClass> STATE =
      resideInAnyPackage("io.pawl.secrets..state..", "io.pawl.secrets..error");

  /** A route can only select an operation, so it cannot bypass the pipeline. */
  static final ArchRule routes_do_not_touch_the_state_or_the_log =
      classes()
          .that()
          .resideInAPackage("io.pawl.secrets..http..")
          .should(
              neverDependOn(
                  belongToAnyOf(
                      State.class,
                      OrderedBytes.class,
                      LocalStore.class,
                      WriterRegistryStore.class,
                      Applier.class,
                      Snapshots.class,
                      Command.class,
                      Proposal.class,
                      ReplicatedLog.class,
                      RunningLog.class,
                      Replica.class)));

  static final ArchRule the_two_http_apis_are_independent =
      slices().matching("io.pawl.secrets.server.http.(*)..").should().notDependOnEachOther();

  /** {@code Context} has no public constructor, so the compiler also prevents creating one. */
  static final ArchRule only_the_pipeline_authorizes_and_audits =
      classes()
          .that()
          .resideOutsideOfPackages(
              "io.pawl.secrets.server.pipeline..", "io.pawl.secrets.server.state.policy..")
          .and()
          .areNotAssignableTo(AuditLog.class)
          .should(
              never("authorize, audit or create a context", RequestRules::isReservedForPipeline));

  static final ArchRule use_cases_do_not_know_http =
      classes()
          .that(USE_CASES)
          .should(neverDependOn(resideInAPackage("io.pawl.secrets.server.http..")));

  static final ArchRule use_cases_do_io_only_through_ports =
      DeterminismRules.doIoOnlyThroughPorts(USE_CASES);

  static final ArchRule use_cases_get_time_and_randomness_from_ports =
      DeterminismRules.getTimeAndRandomnessFromPorts(USE_CASES);

  static final ArchRule use_cases_never_block = DeterminismRules.neverBlock(USE_CASES);

  /** The audit log only records the time. */
  static final ArchRule use_cases_do_not_trust_the_wall_clock =
      DeterminismRules.doNotTrustTheWallClock(
          USE_CASES.and(not(named("io.pawl.secrets.server.pipeline.RequestAudit"))));

  static final ArchRule commands_use_only_the_allowlist =
      DeterminismRules.useOnlyTheAllowlist(STATE);

  static final ArchRule commands_format_alike_on_every_platform =
      DeterminismRules.formatAlikeOnEveryPlatform(STATE);

  /** The class is given by its name, so that these rules compile without the feature. */
  static final ArchRule no_instanceof_ladder_dispatches_value_changes =
      WriteRules.noInstanceofLadderOver(
          assignableTo("io.pawl.secrets.features.kv.state.ValueChange")
              .or(assignableTo(Command.class)));

  private RequestRules() {}

  private static boolean isReservedForPipeline(JavaAccess<?> access) {
    JavaClass owner = access.getTargetOwner();
    String name = access.getName();
    return (name.equals("isGrantedTo") && owner.isAssignableTo(Permission.class))
        || (name.equals("permits") && owner.isEquivalentTo(Acl.class))
        || (name.startsWith("append") && owner.isAssignableTo(AuditLog.class))
        || (name.equals(JavaConstructor.CONSTRUCTOR_NAME) && owner.isAssignableTo(Context.class));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.containAnyCodeUnitsThat;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.lang.conditions.ArchConditions.have;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.codeUnits;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.InstanceofCheck;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import java.util.stream.Stream;

/** How commands are dispatched and change the state. Part of {@link ArchitectureTest}. */
final class CommandRules {

  /** A name, so that these rules compile without the feature. */
  private static final String VALUE_CHANGE = "io.pawl.secrets.features.kv.state.ValueChange";

  @ArchTest
  static final ArchRule only_the_state_machine_creates_a_command_transaction =
      noClasses()
          .that()
          .doNotBelongToAnyOf(StateMachine.class)
          .should()
          .accessTargetWhere(
              describe(
                  "it creates a transaction",
                  access ->
                      access.getTargetOwner().isEquivalentTo(CommandTransaction.class)
                          && access.getName().equals(JavaConstructor.CONSTRUCTOR_NAME)));

  /** A query may be given a transaction as its {@link State}, and must not write to it. */
  @ArchTest
  static final ArchRule no_state_is_cast_to_a_command_transaction =
      classes()
          .that(
              containAnyCodeUnitsThat(describe("use a transaction", CommandRules::usesTransaction)))
          .should(have(describe("no cast to a transaction", type -> !castsToTransaction(type))));

  @ArchTest
  static final ArchRule no_state_is_tested_for_being_a_command_transaction =
      codeUnits()
          .should(
              have(
                  describe(
                      "no instanceof check for a transaction",
                      code ->
                          testedTypes(code).noneMatch(equivalentTo(CommandTransaction.class)))));

  /** Behavior that differs by command is an abstract method, which the compiler checks. */
  @ArchTest
  static final ArchRule no_instanceof_ladder_dispatches_commands =
      codeUnits()
          .should(
              have(
                  describe(
                      "instanceof checks for at most one kind of command",
                      code ->
                          testedTypes(code)
                                  .filter(
                                      assignableTo(Command.class).or(assignableTo(VALUE_CHANGE)))
                                  .count()
                              <= 1)));

  private CommandRules() {}

  private static Stream<JavaClass> testedTypes(JavaCodeUnit code) {
    return code.getInstanceofChecks().stream().map(InstanceofCheck::getRawType).distinct();
  }

  private static boolean usesTransaction(JavaCodeUnit code) {
    return code.getCallsFromSelf().stream()
        .flatMap(
            call ->
                Stream.concat(
                    Stream.of(call.getTargetOwner()),
                    call.getTarget().getRawParameterTypes().stream()))
        .anyMatch(equivalentTo(CommandTransaction.class));
  }

  private static boolean castsToTransaction(JavaClass type) {
    return Bytecode.of(type).casts().contains(CommandTransaction.class.getName());
  }
}

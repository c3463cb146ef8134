// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.INTERFACES;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.conditions.ArchConditions.have;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.regex.Pattern;

/** What the innermost layers may use. Part of {@link ArchitectureTest}. */
final class AllowlistRules {
  /** The code that applies commands, and the errors with which it refuses them. */
  private static final DescribedPredicate<JavaClass> APPLIES_COMMANDS =
      resideInAnyPackage("io.pawl.domain..", "io.pawl..state..", "io.pawl..error");

  private static final DescribedPredicate<JavaClass> PORTS =
      resideInAnyPackage("io.pawl.ports..").and(not(resideInAnyPackage("io.pawl.ports.support..")));

  private static final DescribedPredicate<JavaClass> LIFECYCLE =
      resideInAnyPackage("io.pawl.core.internal.node.lifecycle..");

  /** The conversions of a format string that use the locale, the line separator or a hash code. */
  private static final Pattern PLATFORM_CONVERSION = Pattern.compile("%[-#+,(<$.\\d]*[defghntA-Z]");

  /** Every member must reach the same result for a command, regardless of its environment. */
  @ArchTest
  static final ArchRule deterministic_code_uses_only_the_allowlist =
      classes().that(APPLIES_COMMANDS).should(new Allowlist(APPLIES_COMMANDS));

  /** For example, {@code %d} prints the digits of the default locale, and {@code %s} does not. */
  @ArchTest
  static final ArchRule deterministic_code_formats_alike_on_every_platform =
      classes()
          .that(APPLIES_COMMANDS)
          .should(
              have(
                  describe(
                      "only portable format strings",
                      type ->
                          Bytecode.of(type).strings().stream()
                              .noneMatch(PLATFORM_CONVERSION.asPredicate()))));

  @ArchTest
  static final ArchRule ports_use_only_the_allowlist =
      classes()
          .that(PORTS)
          .should(new Allowlist(resideInAnyPackage("io.pawl.domain..", "io.pawl.ports..")));

  /**
   * The simulation sees every input and effect of the lifecycle, because it has no way around its
   * {@code Platform}. It may use the values that ports exchange, but not the ports.
   */
  @ArchTest
  static final ArchRule the_lifecycle_uses_only_the_allowlist =
      classes()
          .that(LIFECYCLE)
          .should(new Allowlist(LIFECYCLE.or(APPLIES_COMMANDS).or(PORTS.and(not(INTERFACES)))));

  private AllowlistRules() {}
}

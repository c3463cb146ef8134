// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static com.tngtech.archunit.lang.SimpleConditionEvent.violated;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.base.HasDescription;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Conditions on what a class uses. They describe only the violations. ArchUnit's own conditions
/// also describe each use that is allowed, which takes most of a rule's time.
public final class Uses {
  private Uses() {}

  /// An access is a call, a method reference or the use of a field.
  public static ArchCondition<JavaClass> never(String action, Predicate<JavaAccess<?>> isAction) {
    return haveNone(
        "never " + action, type -> type.getAccessesFromSelf().stream().filter(isAction));
  }

  public static ArchCondition<JavaClass> neverDependOn(
      DescribedPredicate<? super JavaClass> forbidden) {
    return haveNone(
        "never depend on classes that " + forbidden.getDescription(),
        type ->
            type.getDirectDependenciesFromSelf().stream()
                .filter(dependency -> forbidden.test(dependency.getTargetClass())));
  }

  private static ArchCondition<JavaClass> haveNone(
      String description, Function<JavaClass, Stream<? extends HasDescription>> violations) {
    return new ArchCondition<>("%s", description) {
      @Override
      public void check(JavaClass type, ConditionEvents events) {
        violations.apply(type).forEach(use -> events.add(violated(use, use.getDescription())));
      }
    };
  }
}

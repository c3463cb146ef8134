// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.PackageMatcher;
import java.util.List;
import java.util.stream.Stream;

/// The package patterns and class names in the rules, which the compiler does not check. Write each
/// one as a whole string that starts with `io.pawl`, so that [#in] finds it.
public final class RuleNames {
  private RuleNames() {}

  /// Matches classes by the pattern of their package, or by the full name of their top-level class,
  /// which need not be visible.
  public static DescribedPredicate<JavaClass> named(String... names) {
    List<String> all = List.of(names);
    return resideInAnyPackage(names)
        .or(belongTo(describe("named", type -> all.contains(type.getName()))))
        .as("named %s", all);
  }

  /// Returns the patterns and names in a class of rules.
  static Stream<String> in(Class<?> rules) {
    return Bytecode.of(rules.getName()).strings().stream()
        .filter(string -> string.startsWith("io.pawl."));
  }

  /// A pattern with alternatives counts as stale, because one of them could hide a stale one.
  static boolean isStale(String name) {
    return name.contains("|")
        || (!Sources.CLASSES.contains(name)
            && Sources.PACKAGES.stream().noneMatch(PackageMatcher.of(name)::matches));
  }
}

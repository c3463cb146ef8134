// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;

import com.google.common.io.Resources;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.PackageMatcher;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.stream.Stream;

/**
 * The package patterns and class names in the rules, which the compiler does not check. Write each
 * one as a whole string that starts with {@code io.pawl}, so that {@link #unmatched} finds it.
 */
final class RuleNames {
  private RuleNames() {}

  /** Matches the classes with these fully qualified names, which need not be visible. */
  static DescribedPredicate<JavaClass> named(String... names) {
    List<String> all = List.of(names);
    return describe("named " + all, type -> all.contains(type.getName()));
  }

  /** Returns the patterns and names in a class of rules that match none of the given classes. */
  static Stream<String> unmatched(Class<?> rules, JavaClasses classes) {
    JavaClass compiled =
        new ClassFileImporter()
            .importUrl(Resources.getResource(rules.getName().replace('.', '/') + ".class"))
            .get(rules);
    return Bytecode.of(compiled).strings().stream()
        .filter(string -> string.startsWith("io.pawl."))
        .filter(name -> !classes.contain(name) && !matchesAPackage(name, classes));
  }

  /** A pattern with alternatives never counts, because one of them could hide a stale one. */
  private static boolean matchesAPackage(String pattern, JavaClasses classes) {
    return !pattern.contains("|")
        && classes.stream()
            .map(JavaClass::getPackageName)
            .anyMatch(PackageMatcher.of(pattern)::matches);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static io.pawl.checks.architecture.RuleNames.named;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.TestInstance.Lifecycle.PER_CLASS;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.lang.ArchRule;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks some modules against their own rules, and against the general ones that hold for all of
/// Pawl. A rule is a static field of type [ArchRule].
///
/// Each of the modules' own rules must also detect a violation in the test classes, in those named
/// `*Violations` or in a package `violations`. The general rules are Pawl's own.
@TestInstance(PER_CLASS)
public abstract class ArchitectureContract {
  static final List<Class<?>> GENERAL_RULES =
      List.of(KeyRules.class, WriteRules.class, LibraryRules.class, StructureRules.class);

  private static final Pattern VIOLATION =
      Pattern.compile(".*(Violations(\\$.*)?|/violations/\\w+)\\.class");

  private final Set<String> sources;
  private final List<Class<?>> ownRules;
  private final JavaClasses classes;
  private final JavaClasses violations;
  private final Map<ArchRule, String[]> exemptions = new HashMap<>();

  /// The glob matches the modules' directories, starting at the root of the checkout.
  protected ArchitectureContract(String glob, List<Class<?>> ownRules) {
    this.sources = Sources.classesIn(glob);
    this.ownRules = ownRules;
    classes = importPackages(Sources.packagesOf(sources));
    violations =
        new ClassFileImporter()
            .withImportOption(location -> location.matches(VIOLATION))
            .importPath("target/test-classes");
  }

  /// Exempts the classes with these [names][RuleNames#named] from a general rule.
  protected final void exempt(ArchRule rule, String... names) {
    exemptions.put(rule, names);
  }

  /// Returns what a rule reports about the violating classes.
  protected final String violationsOf(ArchRule rule) {
    return String.join(
        "\n", rule.allowEmptyShould(true).evaluate(violations).getFailureReport().getDetails());
  }

  /// Returns the full names of the methods of a violating class.
  protected final List<String> methodsOf(Class<?> violating) {
    return violations.get(violating).getMethods().stream().map(JavaMethod::getFullName).toList();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("allRules")
  void the_rule_holds(Field field) throws IllegalAccessException {
    ArchRule rule = read(field);
    JavaClasses checked =
        exemptions.containsKey(rule) ? classes.that(not(named(exemptions.get(rule)))) : classes;
    // A general rule may find nothing to check in these modules, but one of their own must.
    boolean isOwn = ownRules.contains(field.getDeclaringClass());
    rule.as(nameOf(field)).allowEmptyShould(!isOwn).check(checked);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("ownRules")
  void the_rule_detects_a_violation(Field field) throws IllegalAccessException {
    assertThat(violationsOf(read(field)))
        .as("Violations of %s. Add an example.", nameOf(field))
        .isNotEmpty();
  }

  /// After a move or a rename, a rule with a stale name would pass without checking anything.
  @Test
  void every_name_in_a_rule_matches_a_class() {
    Stream<String> names =
        Stream.concat(
            ownRules.stream().flatMap(RuleNames::in),
            exemptions.values().stream().flatMap(Stream::of));

    assertThat(names.filter(RuleNames::isStale))
        .as("Names in the rules that match no class. Update or remove them.")
        .isEmpty();
  }

  @Test
  void every_class_is_checked() {
    assertThat(sources.stream().filter(name -> !classes.contain(name)))
        .as("Classes that are not on the class path. Add a dependency on their module.")
        .isEmpty();
  }

  Stream<Named<Field>> ownRules() {
    return rulesIn(ownRules.stream());
  }

  Stream<Named<Field>> allRules() {
    return rulesIn(Stream.concat(ownRules.stream(), GENERAL_RULES.stream()).distinct());
  }

  private static Stream<Named<Field>> rulesIn(Stream<Class<?>> holders) {
    return holders
        .flatMap(holder -> Stream.of(holder.getDeclaredFields()))
        .filter(field -> field.getType() == ArchRule.class)
        .map(field -> Named.of(nameOf(field), field));
  }

  private static String nameOf(Field rule) {
    return rule.getDeclaringClass().getSimpleName() + "." + rule.getName();
  }

  private static ArchRule read(Field rule) throws IllegalAccessException {
    rule.setAccessible(true);
    return (ArchRule) rule.get(null);
  }

  /// Given package names instead of locations, ArchUnit would list the contents of every library.
  private static JavaClasses importPackages(Set<String> packages) {
    return new ClassFileImporter()
        .withImportOption(new ImportOption.DoNotIncludeTests())
        .withImportOption(location -> !location.contains("-tests.jar"))
        .withImportOption(location -> packages.contains(packageOf(location)))
        .importUrls(ArchitectureContract.class.getClassLoader().resources("io/pawl").toList());
  }

  private static String packageOf(Location classFile) {
    String path = classFile.asURI().toString();
    return path.substring(path.lastIndexOf("io/pawl/"), path.lastIndexOf('/')).replace('/', '.');
  }
}

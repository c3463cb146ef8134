// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static com.tngtech.archunit.lang.SimpleConditionEvent.violated;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.google.common.base.Splitter;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.Multimap;
import com.google.common.io.Resources;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Permits the classes of some of Pawl's packages, and otherwise only what `allowlist.txt` lists.
/// It catches mistakes, but is no sandbox: it does not see a constant with mutable contents, or the
/// identity hash in a default `toString`.
final class Allowlist extends ArchCondition<JavaClass> {
  /// From a class, or a class and a member, to the name prefixes of the classes that may use it.
  private static final Multimap<String, String> USERS = load();

  private final Predicate<JavaClass> isOwn;

  Allowlist(DescribedPredicate<JavaClass> isOwn) {
    super("use only %s and allowlist.txt", isOwn.getDescription());
    this.isOwn = isOwn;
  }

  @Override
  public void check(JavaClass user, ConditionEvents events) {
    for (Dependency dependency : user.getDirectDependenciesFromSelf()) {
      JavaClass type = dependency.getTargetClass().getBaseComponentType();
      if (!type.isPrimitive() && !isOwn.test(type) && !isListed(user, type.getName())) {
        events.add(violated(dependency, dependency.getDescription()));
      }
    }
    // These include method references, and the bodies of lambdas.
    for (JavaAccess<?> access : user.getAccessesFromSelf()) {
      if (!mayAccess(user, access.getTarget())) {
        events.add(violated(access, access.getDescription()));
      }
    }
  }

  private boolean mayAccess(JavaClass user, AccessTarget member) {
    JavaClass owner = ownerOf(member);
    if (owner.isArray() || isOwn.test(owner)) {
      return !member.getName().equals("hashCode")
          && member.resolveMember().filter(Allowlist::isStaticVariable).isEmpty();
    }
    return Stream.of("*", member.getName(), signature(member))
        .anyMatch(name -> isListed(user, owner.getName() + " " + name));
  }

  /// Its value depends on what else the process has done.
  private static boolean isStaticVariable(JavaMember member) {
    return member instanceof JavaField
        && member.getModifiers().contains(JavaModifier.STATIC)
        && !member.getModifiers().contains(JavaModifier.FINAL);
  }

  /// A member that one of Pawl's classes inherits belongs to the class that declares it.
  private JavaClass ownerOf(AccessTarget member) {
    JavaClass owner = member.getOwner();
    return isOwn.test(owner)
        ? member.resolveMember().map(JavaMember::getOwner).orElse(owner)
        : owner;
  }

  private static String signature(AccessTarget member) {
    return member instanceof AccessTarget.CodeUnitAccessTarget code
        ? code.getRawParameterTypes().stream()
            .map(JavaClass::getSimpleName)
            .collect(joining(",", code.getName() + "(", ")"))
        : member.getName();
  }

  private static boolean isListed(JavaClass user, String entry) {
    return USERS.get(entry).stream().anyMatch(user.getName()::startsWith);
  }

  private static Multimap<String, String> load() {
    Multimap<String, String> users = HashMultimap.create();
    String prefix = "";
    for (String line : lines()) {
      if (line.startsWith("[")) {
        prefix = line.substring(1, line.length() - 1);
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        List<String> words = Splitter.on(' ').splitToList(line);
        users.put(words.get(0), prefix);
        for (String member : words.subList(1, words.size())) {
          users.put(words.get(0) + " " + member, prefix);
        }
      }
    }
    return users;
  }

  private static List<String> lines() {
    try {
      return Resources.readLines(Resources.getResource("allowlist.txt"), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static com.tngtech.archunit.lang.SimpleConditionEvent.violated;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.google.common.collect.Sets;
import com.google.common.graph.GraphBuilder;
import com.google.common.graph.Graphs;
import com.google.common.graph.MutableGraph;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Limits how much code must be understood at once. A nested class counts as part of its top-level
/// class.
final class StructureRules {
  static final ArchRule packages_have_no_cycles =
      slices().matching("io.pawl.(**)").should().beFreeOfCycles();

  static final ArchRule a_cycle_is_a_pair_or_a_sealed_family =
      classes().should(new FormOnlySmallCycles());

  private StructureRules() {}

  private static final class FormOnlySmallCycles extends ArchCondition<JavaClass> {
    private MutableGraph<JavaClass> dependencies = GraphBuilder.directed().build();

    FormOnlySmallCycles() {
      super("form no cycle other than a pair or one sealed family");
    }

    /// A cycle that leaves its package violates `packages_have_no_cycles` instead.
    @Override
    public void init(Collection<JavaClass> all) {
      dependencies = GraphBuilder.directed().allowsSelfLoops(true).build();
      for (JavaClass type : all) {
        for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
          JavaClass target = dependency.getTargetClass().getBaseComponentType();
          if (target.getPackageName().equals(type.getPackageName())) {
            dependencies.putEdge(topLevel(type), topLevel(target));
          }
        }
      }
    }

    @Override
    public void check(JavaClass type, ConditionEvents events) {
      if (!dependencies.nodes().contains(type)) {
        return;
      }
      Set<JavaClass> cycle =
          Sets.intersection(
              Graphs.reachableNodes(dependencies, type),
              Graphs.reachableNodes(Graphs.transpose(dependencies), type));
      if (cycle.size() > 2
          && cycle.stream().noneMatch(root -> familyOf(root).toList().containsAll(cycle))) {
        List<String> names = cycle.stream().map(JavaClass::getSimpleName).sorted().toList();
        events.add(violated(type, "%s is in the cycle %s".formatted(type.getName(), names)));
      }
    }
  }

  /// The top-level classes that declare a type and, if it is sealed, its subtypes.
  private static Stream<JavaClass> familyOf(JavaClass type) {
    return Stream.concat(
        Stream.of(topLevel(type)),
        type.getPermittedSubclasses().orElse(Set.of()).stream().flatMap(StructureRules::familyOf));
  }

  private static JavaClass topLevel(JavaClass type) {
    return type.getEnclosingClass().map(StructureRules::topLevel).orElse(type);
  }
}

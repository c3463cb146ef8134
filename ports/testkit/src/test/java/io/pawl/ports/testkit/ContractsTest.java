// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;

/** Tests the contracts themselves: every contract test can fail, and only for its own rule. */
final class ContractsTest {
  static final List<Class<?>> BROKEN =
      Stream.of(BrokenStores.class, BrokenKeks.class).flatMap(ContractsTest::broken).toList();

  private static final String MODEL = "the_store_behaves_like_a_sorted_map";

  /** The failures are expected, so jqwik should not print, store or shrink them. */
  private static final Map<String, String> QUIET =
      Map.of(
          "jqwik.reporting.usejunitplatform", "true",
          "jqwik.database", "",
          "jqwik.shrinking.default", "OFF");

  private static Stream<Class<?>> broken(Class<?> enclosing) {
    return Stream.of(enclosing.getDeclaredClasses())
        .filter(type -> type.isAnnotationPresent(Breaks.class));
  }

  @Tag("faults")
  @ParameterizedTest
  @FieldSource("BROKEN")
  void a_broken_implementation_fails_only_the_rule_it_violates(Class<?> broken) {
    String rule = broken.getAnnotation(Breaks.class).value();
    if (rule.equals(BrokenStores.POWER_LOSS_RULE)) {
      LoopDisk.assumeEnabled(broken);
    }

    assertThat(failures(broken, "junit-jupiter")).containsOnlyKeys(rule);
  }

  /** The model-based property covers several rules, so it is checked separately. */
  @ParameterizedTest
  @ValueSource(
      classes = {
        BrokenStores.KeepsRemovedRows.class,
        BrokenStores.HidesEmptyRows.class,
        BrokenStores.SortsSignedBytes.class,
        BrokenStores.ForgetsUnsyncedCommits.class
      })
  void the_model_based_property_catches_a_broken_store(Class<?> broken) {
    assertThat(failures(broken, "jqwik")).containsOnlyKeys(MODEL);
  }

  @Test
  void a_failure_shows_the_key_and_the_row() {
    assertThat(failures(BrokenStores.KeepsRemovedRows.class, "junit-jupiter"))
        .containsValue("get(\"key\") returned \"new\", but should return no row.");
  }

  /** Runs a contract, and returns the failure message for each rule that was violated. */
  private static Map<String, String> failures(Class<?> broken, String engine) {
    return EngineTestKit.engine(engine)
        .enableImplicitConfigurationParameters(true)
        .configurationParameters(QUIET)
        .selectors(selectClass(broken))
        .execute()
        .testEvents()
        .failed()
        .stream()
        .collect(Collectors.toMap(ContractsTest::rule, ContractsTest::message));
  }

  private static String rule(Event failure) {
    return ((MethodSource) failure.getTestDescriptor().getSource().orElseThrow()).getMethodName();
  }

  private static String message(Event failure) {
    return failure
        .getRequiredPayload(TestExecutionResult.class)
        .getThrowable()
        .map(Throwable::getMessage)
        .orElse("");
  }

  @ParameterizedTest
  @CsvSource({
    "io.pawl.ports.testkit.StoreContract, io.pawl.ports.testkit.BrokenStores,"
        + " how-to/add-a-storage-engine.md",
    "io.pawl.ports.testkit.KekContract, io.pawl.ports.testkit.BrokenKeks, reference/kek-contract.md"
  })
  void every_rule_is_documented_and_has_a_broken_implementation(
      Class<?> contract, Class<?> broken, String page) throws IOException {
    Set<String> tests =
        AnnotationSupport.findAnnotatedMethods(
                contract, Test.class, HierarchyTraversalMode.TOP_DOWN)
            .stream()
            .map(Method::getName)
            .collect(Collectors.toSet());
    Set<String> documented =
        Pattern.compile("`([a-z]+(?:_[a-z]+){2,})`")
            .matcher(Files.readString(Path.of("..", "..", "docs").resolve(page)))
            .results()
            .map(name -> name.group(1))
            .filter(name -> !name.equals(MODEL))
            .collect(Collectors.toSet());

    assertThat(broken(broken).map(type -> type.getAnnotation(Breaks.class).value()).distinct())
        .containsExactlyInAnyOrderElementsOf(tests);
    assertThat(documented).isEqualTo(tests);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import io.pawl.ports.store.WriterRegistryStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;

/// Tests the contracts themselves: every rule can fail.
final class ContractsTest {
  static final List<Class<?>> BROKEN_STORES = broken(StoreContract.class).toList();
  static final List<Class<?>> BROKEN_KEKS = broken(KekContract.class).toList();

  private static final String MODEL = "the_store_behaves_like_a_sorted_map";

  /// The failures are expected, so jqwik should not print, store or shrink them.
  private static final Map<String, String> QUIET =
      Map.of(
          "jqwik.reporting.usejunitplatform", "true",
          "jqwik.database", "",
          "jqwik.shrinking.default", "OFF");

  private final PrintStream standardError = System.err;
  private final ByteArrayOutputStream warnings = new ByteArrayOutputStream();

  @BeforeEach
  void captureWarnings() {
    System.setErr(new PrintStream(warnings, true, UTF_8));
  }

  @AfterEach
  void restoreStandardError() {
    System.setErr(standardError);
  }

  private static Stream<Class<?>> broken(Class<?> contract) {
    return Stream.of(BrokenStores.class, StoresBrokenUnderLoad.class, BrokenKeks.class)
        .flatMap(enclosing -> Stream.of(enclosing.getDeclaredClasses()))
        .filter(type -> contract.isAssignableFrom(type) && type.isAnnotationPresent(Breaks.class));
  }

  @Tag("faults")
  @ParameterizedTest
  @FieldSource("BROKEN_STORES")
  void a_broken_store_fails_the_rule_it_violates(Class<?> broken) {
    String rule = broken.getAnnotation(Breaks.class).value();
    if (rule.equals(BrokenStores.POWER_LOSS_RULE)) {
      LoopDisk.assumeEnabled();
    }

    assertThat(failures("junit-jupiter", selectMethod(broken, rule))).containsOnlyKeys(rule);
  }

  @Tag("faults")
  @ParameterizedTest
  @FieldSource("BROKEN_KEKS")
  void a_broken_kek_fails_only_the_rule_it_violates(Class<?> broken) {
    assertThat(failures("junit-jupiter", selectClass(broken)))
        .containsOnlyKeys(broken.getAnnotation(Breaks.class).value());
  }

  private static Stream<Method> rulesOf(Class<?> contract) {
    return AnnotationSupport.findAnnotatedMethods(
        contract, Test.class, HierarchyTraversalMode.TOP_DOWN)
        .stream();
  }

  /// The model-based property covers several rules, so it is checked separately.
  @ParameterizedTest
  @ValueSource(
      classes = {
        BrokenStores.KeepsRemovedRows.class,
        BrokenStores.HidesEmptyRows.class,
        BrokenStores.SortsSignedBytes.class,
        BrokenStores.ForgetsUnsyncedCommits.class
      })
  void the_model_based_property_catches_a_broken_store(Class<?> broken) {
    assertThat(failures("jqwik", selectClass(broken)))
        .containsOnlyKeys(MODEL)
        .allSatisfy((rule, message) -> assertThat(message).contains(MODEL, "Why it matters"));
  }

  @Test
  void a_run_explains_its_failures_and_the_rules_that_it_left_out() {
    String rule = "get_returns_the_latest_row_until_it_is_deleted";
    Class<?> broken = BrokenStores.KeepsRemovedRows.class;

    assertThat(failures("junit-jupiter", selectMethod(broken, rule)).get(rule))
        .isEqualToNormalizingNewlines(
            """
            Rule %s failed: get("key") returned "new", but should return no row.
            Why it matters: A missing or stale registry row could let a nonce repeat.\
            """
                .formatted(rule));
    assertThat(failures("junit-jupiter", selectClass(Skipping.class))).isEmpty();
    assertThat(warnings.toString(UTF_8))
        .containsPattern("KeepsRemovedRows did not run .*the_largest_commit_fits.* by tag or name")
        .contains("Skipping did not run a_rule. It needs a tape drive.")
        .doesNotContain(rule);
  }

  @Test
  void a_deadlock_fails_a_rule_and_the_property() {
    String rule = "an_empty_row_is_not_a_missing_row";

    assertThat(failures("junit-jupiter", selectMethod(Deadlocks.class, rule)).get(rule))
        .contains(rule, "timed out");
    assertThat(failures("jqwik", selectClass(Deadlocks.class)).get(MODEL))
        .contains(MODEL, "timed out");
  }

  static final class Deadlocks extends BrokenStores.Broken {
    @Override
    public WriterRegistryStore open(Path directory) {
      return new CompletableFuture<WriterRegistryStore>().join(); // Ignores interrupts.
    }

    @Override
    protected Duration timeout() {
      return Duration.ofMillis(10);
    }
  }

  @ExtendWith(RuleReport.class)
  static final class Skipping {
    @Rule("")
    void a_rule() {
      abort("It needs a tape drive.");
    }
  }

  /// Runs a contract, and returns the failure message for each rule that was violated.
  private static Map<String, String> failures(String engine, DiscoverySelector rules) {
    return EngineTestKit.engine(engine)
        .enableImplicitConfigurationParameters(true)
        .configurationParameters(QUIET)
        .selectors(rules)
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
    "io.pawl.ports.testkit.StoreContract, reference/store-contract.md",
    "io.pawl.ports.testkit.KekContract, reference/kek-contract.md"
  })
  void every_rule_is_documented_and_has_a_broken_implementation(Class<?> contract, String page)
      throws IOException {
    Set<String> tests = rulesOf(contract).map(Method::getName).collect(Collectors.toSet());
    Set<String> documented =
        Pattern.compile("`([a-z]+(?:_[a-z]+){2,})`")
            .matcher(read(page))
            .results()
            .map(name -> name.group(1))
            .filter(name -> !name.equals(MODEL))
            .collect(Collectors.toSet());

    assertThat(broken(contract).map(type -> type.getAnnotation(Breaks.class).value()).distinct())
        .containsExactlyInAnyOrderElementsOf(tests);
    assertThat(documented).isEqualTo(tests);
  }

  @Test
  void every_rule_of_the_store_gives_its_documented_reason() throws IOException {
    assertThat(read("reference/store-contract.md"))
        .contains(
            rulesOf(StoreContract.class)
                .map(it ->
                    "| `%s` | %s |".formatted(it.getName(), it.getAnnotation(Rule.class).value()))
                .toList());
  }

  private static String read(String page) throws IOException {
    return Files.readString(Path.of("..", "..", "docs").resolve(page));
  }
}

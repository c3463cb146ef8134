// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.junit.platform.commons.support.AnnotationSupport.findAnnotatedMethods;
import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/// Explains each failure of a [Rule], and prints the rules that did not run. Build tools show only
/// the number of skipped tests, and do not count those that they filter out.
final class RuleReport
    implements BeforeAllCallback,
        BeforeEachCallback,
        TestExecutionExceptionHandler,
        AfterAllCallback {
  /// Maps each rule that has not run to the reason.
  private final Map<String, String> notRun = new ConcurrentSkipListMap<>();

  static AssertionError violation(String rule, String why, Throwable cause) {
    Object detail = cause instanceof AssertionError ? cause.getMessage() : cause;
    return new AssertionError(
        "Rule %s failed: %s%nWhy it matters: %s".formatted(rule, detail, why), cause);
  }

  @Override
  public void beforeAll(ExtensionContext contract) {
    for (Method rule :
        findAnnotatedMethods(contract.getRequiredTestClass(), Rule.class, TOP_DOWN)) {
      notRun.put(rule.getName(), "Excluded from this build by tag or name.");
    }
  }

  @Override
  public void beforeEach(ExtensionContext test) {
    notRun.remove(test.getRequiredTestMethod().getName());
  }

  @Override
  public void handleTestExecutionException(ExtensionContext test, Throwable thrown)
      throws Throwable {
    Method method = test.getRequiredTestMethod();
    Rule rule = method.getAnnotation(Rule.class);
    if (rule == null) {
      throw thrown;
    }
    if (thrown instanceof TestAbortedException) {
      notRun.put(method.getName(), String.valueOf(thrown.getMessage()));
      throw thrown;
    }
    throw violation(method.getName(), rule.value(), thrown);
  }

  @Override
  @SuppressWarnings("SystemOut")
  public void afterAll(ExtensionContext contract) {
    String name = contract.getRequiredTestClass().getSimpleName();
    notRun.keySet().stream()
        .collect(groupingBy(notRun::get, joining(", ")))
        .forEach((reason, rules) ->
            System.err.printf("WARNING: %s did not run %s. %s%n", name, rules, reason));
  }
}

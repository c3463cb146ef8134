// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import java.lang.reflect.Method;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/// Applies [EngineFixture#timeout] to every rule, however JUnit is configured.
final class RuleTimeout implements InvocationInterceptor {
  @Override
  public void interceptTestMethod(
      Invocation<Void> rule, ReflectiveInvocationContext<Method> method, ExtensionContext test) {
    ((EngineFixture) test.getRequiredTestInstance()).withTimeout(rule::proceed);
  }
}

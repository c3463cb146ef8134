// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/// Marks a test that reproduces a defect in Ratis. Any failure of the test names the patch.
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Justifies.Reporter.class)
@interface Justifies {

  /// The code to delete once Ratis is fixed.
  String value();

  /// Adds the name of the patch to a failure.
  final class Reporter implements TestExecutionExceptionHandler {
    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) {
      String patch = context.getRequiredTestMethod().getAnnotation(Justifies.class).value();
      throw new AssertionError(
          "This defect no longer reproduces. If Ratis has fixed it, delete %s and this test."
              .formatted(patch),
          failure);
    }
  }
}

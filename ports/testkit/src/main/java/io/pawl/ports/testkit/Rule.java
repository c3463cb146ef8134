// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;

/// Marks a test as a rule of a contract. The test's name is the name of the rule.
@Test
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface Rule {
  /// Why the rule matters, which a [RuleReport] adds to its failures.
  String value();
}

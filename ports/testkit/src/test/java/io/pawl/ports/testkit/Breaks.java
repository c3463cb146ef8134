// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Names the one contract test that a deliberately broken implementation must fail.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@interface Breaks {
  String value();
}

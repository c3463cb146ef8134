// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.planted;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// The internal types that [Leaky] uses, each named for the place where it appears.
public interface Internals {
  interface ClassBound {}

  interface Supertype {}

  interface SupertypeArgument {}

  interface InheritedSupertype {}

  interface InField {}

  interface InConstructor {}

  interface Returned {}

  interface InArray {}

  interface InWildcard {}

  interface MethodBound {}

  interface InAnnotation {}

  interface InNestedType {}

  interface InInheritedMethod {}

  interface NotExposed {}

  final class ThrownException extends Exception {
    private static final long serialVersionUID = 1L;
  }

  @Retention(RetentionPolicy.RUNTIME)
  @interface OnType {}

  @Retention(RetentionPolicy.RUNTIME)
  @interface OnMethod {
    Class<?> value();
  }

  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.PARAMETER)
  @interface OnParameter {}

  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE_USE)
  @interface OnTypeUse {}
}

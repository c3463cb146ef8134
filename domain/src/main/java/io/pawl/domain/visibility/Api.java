// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.visibility;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Declares a top-level type, or the public types of a package, as API. That includes their public
/// and protected members and nested types. A type's own marker overrides that of its package.
///
/// `docs/reference/java-api.md` lists the API.
///
/// @see Internal
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.PACKAGE, ElementType.TYPE})
public @interface Api {
  /// Who the API is for.
  Audience value();
}

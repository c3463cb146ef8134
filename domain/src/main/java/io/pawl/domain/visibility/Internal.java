// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.visibility;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a top-level type, or the types of a package, as public only for Pawl's own use. They may
/// change in any release, and can bypass the writer registry or the encryption. A package below
/// `io.pawl.core.internal` needs no marker.
///
/// @see Api
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.PACKAGE, ElementType.TYPE})
public @interface Internal {}

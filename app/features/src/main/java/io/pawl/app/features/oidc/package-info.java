// SPDX-License-Identifier: Apache-2.0
/** Single sign-on with OpenID Connect. */
@NullMarked
package io.pawl.app.features.oidc;

import org.jspecify.annotations.NullMarked;

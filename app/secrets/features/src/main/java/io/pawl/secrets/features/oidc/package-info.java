// SPDX-License-Identifier: Apache-2.0
/** Single sign-on with OpenID Connect. */
@NullMarked
package io.pawl.secrets.features.oidc;

import org.jspecify.annotations.NullMarked;

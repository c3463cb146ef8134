// SPDX-License-Identifier: Apache-2.0
/** Requests to OpenID providers. */
@NullMarked
package io.pawl.secrets.features.oidc.io;

import org.jspecify.annotations.NullMarked;

// SPDX-License-Identifier: Apache-2.0
/** The roles, configurations and completed flows of OIDC logins. */
@NullMarked
package io.pawl.secrets.features.oidc.state;

import org.jspecify.annotations.NullMarked;

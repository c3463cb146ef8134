// SPDX-License-Identifier: Apache-2.0
/** Vault's API for OIDC logins. */
@NullMarked
package io.pawl.secrets.features.oidc.http;

import org.jspecify.annotations.NullMarked;

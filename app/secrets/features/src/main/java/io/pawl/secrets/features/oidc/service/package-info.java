// SPDX-License-Identifier: Apache-2.0
/** The authorization code flow. */
@NullMarked
package io.pawl.secrets.features.oidc.service;

import org.jspecify.annotations.NullMarked;

// SPDX-License-Identifier: Apache-2.0
/** Vault's API for groups and group aliases. */
@NullMarked
package io.pawl.secrets.features.groups.http;

import org.jspecify.annotations.NullMarked;

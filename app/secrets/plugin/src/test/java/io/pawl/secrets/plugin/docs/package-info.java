// SPDX-License-Identifier: Apache-2.0
/** Checks the secret store's pages against its code. See {@code docs/CONTRIBUTING.md}. */
@NullMarked
package io.pawl.secrets.plugin.docs;

import org.jspecify.annotations.NullMarked;

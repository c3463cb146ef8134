// SPDX-License-Identifier: Apache-2.0
/** Reads and checks the documentation. See {@code docs/CONTRIBUTING.md}. */
@NullMarked
package io.pawl.secrets.plugin.docs;

import org.jspecify.annotations.NullMarked;

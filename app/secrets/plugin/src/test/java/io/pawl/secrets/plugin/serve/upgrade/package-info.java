// SPDX-License-Identifier: Apache-2.0
/** Compatibility with earlier and later releases. */
@NullMarked
package io.pawl.secrets.plugin.serve.upgrade;

import org.jspecify.annotations.NullMarked;

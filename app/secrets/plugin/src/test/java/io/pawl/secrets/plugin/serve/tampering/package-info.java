// SPDX-License-Identifier: Apache-2.0
/** An attacker without the KEK reads or rewrites a member's files. */
@NullMarked
package io.pawl.secrets.plugin.serve.tampering;

import org.jspecify.annotations.NullMarked;

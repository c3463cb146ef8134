// SPDX-License-Identifier: Apache-2.0
/** The temporary cluster behind {@code pawl dev} and {@code pawl demo}, and the demo's script. */
@NullMarked
package io.pawl.secrets.plugin.demo;

import org.jspecify.annotations.NullMarked;

// SPDX-License-Identifier: Apache-2.0
/** Members detect and repair accidental damage to their files. */
@NullMarked
package io.pawl.secrets.plugin.serve.corruption;

import org.jspecify.annotations.NullMarked;

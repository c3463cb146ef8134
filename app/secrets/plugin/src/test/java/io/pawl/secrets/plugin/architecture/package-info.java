// SPDX-License-Identifier: Apache-2.0
/** The architecture rules of the secret store. */
@NullMarked
package io.pawl.secrets.plugin.architecture;

import org.jspecify.annotations.NullMarked;

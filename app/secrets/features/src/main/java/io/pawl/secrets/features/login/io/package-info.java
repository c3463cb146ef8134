// SPDX-License-Identifier: Apache-2.0
/** The adapters of all login methods. */
@NullMarked
package io.pawl.secrets.features.login.io;

import org.jspecify.annotations.NullMarked;

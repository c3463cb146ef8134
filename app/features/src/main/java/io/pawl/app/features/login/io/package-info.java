// SPDX-License-Identifier: Apache-2.0
/** The adapters of all login methods. */
@NullMarked
package io.pawl.app.features.login.io;

import org.jspecify.annotations.NullMarked;

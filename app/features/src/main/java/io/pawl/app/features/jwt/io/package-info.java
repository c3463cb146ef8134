// SPDX-License-Identifier: Apache-2.0
/** The adapters of the JWT login method. */
@NullMarked
package io.pawl.app.features.jwt.io;

import org.jspecify.annotations.NullMarked;

// SPDX-License-Identifier: Apache-2.0
/** The adapters of the JWT login method. */
@NullMarked
package io.pawl.secrets.features.jwt.io;

import org.jspecify.annotations.NullMarked;

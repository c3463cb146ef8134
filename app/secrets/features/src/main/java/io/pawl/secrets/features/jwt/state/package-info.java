// SPDX-License-Identifier: Apache-2.0
/** The replicated state of the JWT login method. */
@NullMarked
package io.pawl.secrets.features.jwt.state;

import org.jspecify.annotations.NullMarked;

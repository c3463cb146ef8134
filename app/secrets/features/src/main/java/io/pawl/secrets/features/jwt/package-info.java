// SPDX-License-Identifier: Apache-2.0
/** The JWT login method. */
@NullMarked
package io.pawl.secrets.features.jwt;

import org.jspecify.annotations.NullMarked;

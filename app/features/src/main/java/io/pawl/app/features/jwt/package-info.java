// SPDX-License-Identifier: Apache-2.0
/** The JWT login method. */
@NullMarked
package io.pawl.app.features.jwt;

import org.jspecify.annotations.NullMarked;

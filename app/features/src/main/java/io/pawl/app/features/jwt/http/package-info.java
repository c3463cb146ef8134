// SPDX-License-Identifier: Apache-2.0
/** The routes of the JWT login method. */
@NullMarked
package io.pawl.app.features.jwt.http;

import org.jspecify.annotations.NullMarked;

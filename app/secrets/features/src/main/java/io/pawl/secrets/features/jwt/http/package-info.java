// SPDX-License-Identifier: Apache-2.0
/** The routes of the JWT login method. */
@NullMarked
package io.pawl.secrets.features.jwt.http;

import org.jspecify.annotations.NullMarked;

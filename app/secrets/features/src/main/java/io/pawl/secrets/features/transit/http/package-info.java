// SPDX-License-Identifier: Apache-2.0
/** The routes of the transit engine. */
@NullMarked
package io.pawl.secrets.features.transit.http;

import org.jspecify.annotations.NullMarked;

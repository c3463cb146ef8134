// SPDX-License-Identifier: Apache-2.0
/** Tests of the HTTP API: parsing, limits and access control. */
@NullMarked
package io.pawl.app.server.http;

import org.jspecify.annotations.NullMarked;

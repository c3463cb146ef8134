// SPDX-License-Identifier: Apache-2.0
/**
 * End-to-end tests of the HTTP API: parsing, limits, access control and its OpenAPI description.
 */
@NullMarked
package io.pawl.secrets.plugin.serve.http;

import org.jspecify.annotations.NullMarked;

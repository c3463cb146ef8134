// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.vault;

import io.pawl.secrets.server.http.v1.RouteViolations;

/** A route that uses the other API. */
interface VaultRouteViolations {
  RouteViolations nativeRoute();
}

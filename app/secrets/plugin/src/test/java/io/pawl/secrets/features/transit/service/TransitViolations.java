// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.service;

import io.pawl.secrets.features.kv.state.FeatureViolations;

/** A feature that uses another one. */
interface TransitViolations {
  FeatureViolations values();
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.kv.state;

import io.pawl.app.features.kv.http.ValueRoutes;
import io.pawl.app.features.kv.service.ValueReads;
import io.pawl.app.features.login.io.ProviderClient;

/** State that depends on the layers around it, and on another feature. */
public interface FeatureViolations {
  ValueReads service();

  ValueRoutes routes();

  ProviderClient otherFeature();
}

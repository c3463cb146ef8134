// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import io.pawl.secrets.features.kv.http.ValueRoutes;
import io.pawl.secrets.features.kv.service.ValueReads;
import io.pawl.secrets.features.login.io.ProviderClient;

/** State that depends on the layers around it, and on another feature. */
public interface FeatureViolations {
  ValueReads service();

  ValueRoutes routes();

  ProviderClient otherFeature();
}

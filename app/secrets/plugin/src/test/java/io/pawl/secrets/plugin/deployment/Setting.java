// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.deployment;

import static com.google.common.base.Preconditions.checkState;
import static com.google.common.base.Strings.nullToEmpty;

/**
 * An environment variable that says where to deploy. None has a default, so that the tests cannot
 * run against a contributor's current cluster by accident.
 */
enum Setting {
  KUBECONFIG,
  REGISTRY,
  MACHINE_IMAGE,
  PREVIOUS_CHECKOUT;

  String value() {
    String variable = "PAWL_TEST_" + name();
    String value = nullToEmpty(System.getenv(variable));
    checkState(
        !value.isEmpty(), "Set %s. See 'Deployment tests' in docs/design/testing.md.", variable);
    return value;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.api.error;

import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.Sentinel;

/** The errors of rekeys and restores that only the secret store reports. */
public enum AdminError implements Sentinel {
  REMOVAL_IN_PROGRESS(
      Kind.CONFLICT,
      "The leader is still deleting the data of a removed mount, which a rekey would therefore not erase.",
      "Retry in a few minutes. The deletion ends by itself, as long as the cluster has a leader."),
  RESTORE_IN_PROGRESS(
      Kind.NOT_SERVING,
      "A restore is replacing the cluster's state.",
      "Retry. The restore ends by itself, as long as the cluster has a leader."),
  RESTORE_INTERRUPTED(
      Kind.CONFLICT,
      "The restore was interrupted before it changed anything.",
      "Run `pawl restore` again, against one member rather than a load balancer."),
  RESTORE_DESTROYS_KEYS(
      Kind.CONFLICT,
      "The restore would destroy transit keys, and make their ciphertexts unreadable.",
      "To recover single secrets instead, use `pawl backup get`. To accept the loss, add"
          + " --destroy-keys and keep the backup that the restore takes first.");

  private final Definition definition;

  AdminError(Kind kind, String description, String remedy) {
    this.definition = new Definition(kind, description, remedy);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}

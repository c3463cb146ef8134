// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.admin;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.client.VaultApiClient.Data;

/** Something at a path of Vault's API. A subclass is a mixin with the arguments that name it. */
abstract class Resource {
  private final Sentinel ifMissing;

  Resource(Sentinel ifMissing) {
    this.ifMissing = ifMissing;
  }

  /** The path below {@code /v1/}. */
  abstract String path();

  final Data read(VaultApiClient api) {
    return read(api, path());
  }

  /** Reads a part of the resource that has a path of its own. */
  final Data read(VaultApiClient api, String part) {
    return api.read(part).orElseThrow(() -> new Fault(ifMissing, part + " does not exist."));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv;

import io.pawl.domain.machine.Slice;
import io.pawl.secrets.features.kv.http.KvMetadataRoutes;
import io.pawl.secrets.features.kv.http.KvRoutes;
import io.pawl.secrets.features.kv.http.ValueRoutes;
import io.pawl.secrets.features.kv.service.ChangeHub;
import io.pawl.secrets.features.kv.service.ValueReads;
import io.pawl.secrets.features.kv.service.ValueWrites;
import io.pawl.secrets.features.kv.state.KvSlice;
import io.pawl.secrets.server.service.access.AccessService;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.spi.Host;

/** Versioned secrets, through Vault's KV engine and through the native API. */
public final class KvFeature implements Feature {

  @Override
  public Slice slice() {
    return new KvSlice();
  }

  @Override
  public void install(Host host) {

    ChangeHub changes =
        new ChangeHub(host.state(), host::nextCommit, host::readBarrier, host.scheduler());
    ValueReads reads =
        host.provide(ValueReads.class, new ValueReads(host.storageCipher(), changes));
    ValueWrites writes =
        host.provide(ValueWrites.class, new ValueWrites(host.storageCipher(), reads));
    new KvRoutes(reads, writes).addTo(host.vaultRoutes());
    new KvMetadataRoutes(reads, writes).addTo(host.vaultRoutes());
    new ValueRoutes(reads, writes, new AccessService()).addTo(host.nativeRoutes());
  }
}

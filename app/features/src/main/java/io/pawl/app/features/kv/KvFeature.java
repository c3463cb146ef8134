// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.kv;

import io.pawl.app.features.kv.http.KvMetadataRoutes;
import io.pawl.app.features.kv.http.KvRoutes;
import io.pawl.app.features.kv.http.ValueRoutes;
import io.pawl.app.features.kv.service.ChangeHub;
import io.pawl.app.features.kv.service.ValueReads;
import io.pawl.app.features.kv.service.ValueWrites;
import io.pawl.app.features.kv.state.KvSlice;
import io.pawl.app.server.service.access.AccessService;
import io.pawl.app.server.spi.Feature;
import io.pawl.app.server.spi.Host;
import io.pawl.domain.machine.Slice;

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

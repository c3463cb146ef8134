// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit;

import io.pawl.domain.machine.Slice;
import io.pawl.ports.system.Entropy;
import io.pawl.secrets.features.transit.http.TransitKeyRoutes;
import io.pawl.secrets.features.transit.http.TransitRoutes;
import io.pawl.secrets.features.transit.service.TransitCipher;
import io.pawl.secrets.features.transit.service.TransitKeyService;
import io.pawl.secrets.features.transit.service.TransitRotation;
import io.pawl.secrets.features.transit.service.TransitService;
import io.pawl.secrets.features.transit.state.TransitSlice;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.spi.Host;
import java.time.Duration;

/** Encryption as a service: Vault's transit engine, with nonces from the writer registry. */
public final class TransitFeature implements Feature {

  @Override
  public Slice slice() {
    return new TransitSlice();
  }

  @Override
  public void install(Host host) {
    Entropy entropy = host.entropy();
    TransitCipher cipher =
        host.provide(
            TransitCipher.class, new TransitCipher(host.storageCipher(), entropy, host.metrics()));
    new TransitKeyRoutes(new TransitKeyService(cipher)).addTo(host.vaultRoutes());
    new TransitRoutes(new TransitService(cipher, entropy)).addTo(host.vaultRoutes());
    host.onLeader(Duration.ofMinutes(1), new TransitRotation(host.storageCipher(), cipher));
  }
}

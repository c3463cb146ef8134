// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.fuzz;

import io.pawl.domain.machine.Command;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.Register;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.secrets.features.transit.state.KeyMaterial;
import io.pawl.secrets.features.transit.state.TransitChange;
import io.pawl.secrets.features.transit.state.TransitKey;
import io.pawl.secrets.features.transit.state.TransitName;
import io.pawl.secrets.features.transit.state.TransitSlice;
import io.pawl.secrets.server.state.mount.Mount;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The part of the {@link Samples} that concerns transit. It leaves a key that can be deleted. */
final class TransitSamples {
  private static final DekId FIRST = new DekId(11);
  private static final DekId SECOND = new DekId(12);
  private static final long HOUR = 3_600_000;

  private TransitSamples() {}

  static void addTo(List<Command> log) {
    Mount mount = MountSamples.add(log, "transit/", TransitSlice.TYPE);
    TransitName key = new TransitName(mount.id(), "key");
    Optional<Long> two = Optional.of(2L);
    Stream.of(
            new TransitChange.Create(key, HOUR, material(FIRST)),
            new TransitChange.Delete(key),
            new TransitChange.Rotate(key, Optional.of(FIRST), material(SECOND)),
            new TransitChange.Rotate(key, Optional.empty(), material(new DekId(13))),
            new TransitChange.Reencrypt(key, 2, material(SECOND)),
            new TransitChange.Configure(
                key, new TransitKey.Update(two, two, two, Optional.of(true), Optional.of(0L))))
        .forEach(change -> log.add(change));
    log.add(new Register(Samples.writer(SECOND, 0)));
  }

  private static KeyMaterial material(DekId id) {
    return new KeyMaterial(id, 5, Samples.envelope(Samples.ROTATED, SecretBytes.LENGTH));
  }
}

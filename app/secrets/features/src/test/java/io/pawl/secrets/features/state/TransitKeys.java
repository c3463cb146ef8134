// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.state;

import static net.jqwik.api.Combinators.combine;

import io.pawl.domain.arbitrary.UnencryptedEnvelope;
import io.pawl.domain.machine.Command;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.transit.state.KeyMaterial;
import io.pawl.secrets.features.transit.state.TransitChange;
import io.pawl.secrets.features.transit.state.TransitKey;
import io.pawl.secrets.features.transit.state.TransitName;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;

/** Generates the commands that change transit keys. */
final class TransitKeys {
  private TransitKeys() {}

  static Arbitrary<Command> changes(Arbitrary<DekId> ids, Arbitrary<DekId> storageKeys) {
    Arbitrary<TransitName> names =
        Arbitraries.of(
            new TransitName(3, "a"), new TransitName(3, "a"), new TransitName(-1, "B_.-9"));
    Bytes secret = Bytes.wrap(new byte[SecretBytes.LENGTH]);
    Arbitrary<KeyMaterial> materials =
        combine(ids, Arbitraries.of(0L, 1_802_350_870_283L), storageKeys)
            .as((id, at, key) -> new KeyMaterial(id, at, UnencryptedEnvelope.of(key, secret)));
    Arbitrary<Long> periods = Arbitraries.of(0L, 3_600_000L, Long.MAX_VALUE);
    Arbitrary<Long> numbers = Arbitraries.of(0L, 1L, 2L, -1L, Long.MAX_VALUE);
    Arbitrary<Optional<Long>> minimums = numbers.optional(0.4);
    Arbitrary<TransitKey.Update> updates =
        combine(
                minimums,
                minimums,
                minimums,
                Arbitraries.of(true, false).optional(0.5),
                periods.optional(0.5))
            .as(TransitKey.Update::new);
    Arbitrary<TransitChange> creations =
        combine(names, periods, materials).as(TransitChange.Create::new);
    return Arbitraries.<Command>oneOf(
        creations,
        creations,
        combine(names, ids.optional(0.5), materials).as(TransitChange.Rotate::new),
        combine(names, updates).as(TransitChange.Configure::new),
        names.map(TransitChange.Delete::new),
        combine(names, numbers, materials).as(TransitChange.Reencrypt::new));
  }
}

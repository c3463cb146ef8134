// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.state;

import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.key.KekChange;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Upgrade;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.state.model.SystemUnderTest;
import java.util.List;
import java.util.Optional;

/** The KEK that the key ring records from cluster version 6, and its replacement. */
final class KekScript extends Script {
  private static final KekId FIRST = new KekId(0xa);
  private static final KekId SECOND = new KekId(0xb);
  private static final KekId THIRD = new KekId(0xc);

  private int rewraps;

  KekScript(SystemUnderTest system) {
    super(system);
  }

  @Override
  void play() {
    accept(
        bootstrap(KeyFixtures.STORAGE, KeyFixtures.RAFT, ClusterVersion.INITIAL, Optional.empty()));
    accept(new Upgrade(ClusterVersion.V6, List.of()));
    accept(rewrap());
    recordAfterUpgrade();
    replace();

    KeyChange.Bootstrap keys =
        bootstrap(new DekId(20), new DekId(21), ClusterVersion.V6, Optional.of(THIRD));
    var unused = system.restoreFromBackup(keys, /* keepTokens= */ false);
    accept(rotation(new DekId(22), Optional.of(THIRD)));
  }

  private void recordAfterUpgrade() {
    refuse(rotation(new DekId(9), Optional.of(FIRST)));
    accept(new KekChange.Replace(FIRST, FIRST, rewrap()));
    refuse(rewrap());
    refuse(rotation(new DekId(9), Optional.empty()));
    accept(rotation(new DekId(9), Optional.of(FIRST)));
  }

  private void replace() {
    accept(new KekChange.Replace(FIRST, SECOND, rewrap()));
    refuse(rotation(new DekId(10), Optional.of(FIRST)));
    refuse(new KekChange.Replace(SECOND, FIRST, rewrap()));
    refuse(new KekChange.Release(FIRST));
    accept(new KekChange.Release(SECOND));
    accept(new KekChange.Replace(SECOND, THIRD, rewrap()));
  }

  private KekChange.Rewrap rewrap() {
    rewraps++;
    return new KekChange.Rewrap(
        KeyFixtures.TIME,
        KeyTable.ring(state()).orElseThrow().keys().stream()
            .map(
                key ->
                    new WrappedKey(
                        key.id(), new WrappedDek(Bytes.utf8(rewraps + "/" + key.id().value()))))
            .toList());
  }

  private static KeyChange.Bootstrap bootstrap(
      DekId storage, DekId raft, ClusterVersion version, Optional<KekId> kek) {
    return new KeyChange.Bootstrap(
        KeyFixtures.TIME, KeyFixtures.key(storage), KeyFixtures.key(raft), List.of(), version, kek);
  }
}

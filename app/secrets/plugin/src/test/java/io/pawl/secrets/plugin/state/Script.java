// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.arbitrary.UnencryptedEnvelope;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.state.model.SystemUnderTest;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import java.util.List;
import java.util.Optional;

/** One of the {@link GoldenHistories} that is written by hand. It starts from an empty state. */
abstract class Script {
  final SystemUnderTest system;
  private long requests;

  Script(SystemUnderTest system) {
    this.system = system;
  }

  abstract void play();

  static void post(Client client, String path, Object... fields) {
    InMemoryApi.Reply reply = client.post(path, fields);
    assertThat(reply.status()).as(reply.body()).isIn(200, 204);
  }

  /** Applies everything that a cluster has proposed. */
  final void copy(InMemoryApi api) {
    api.proposals().forEach(proposal -> system.apply(List.of(proposal)).get(0).orThrow());
  }

  /** Its content is all zeros, which keeps the compressed history small. */
  final Bytes envelope(int length) {
    return UnencryptedEnvelope.of(
        KeyTable.activeStorageKey(state()).orElseThrow(), Bytes.wrap(new byte[length]));
  }

  /** Rotates the storage key, under the KEK that the key ring names. */
  final Command rotation(DekId id) {
    return rotation(id, KeyTable.ring(state()).orElseThrow().currentKek());
  }

  static Command rotation(DekId id, Optional<KekId> kek) {
    return new KeyChange.Rotate(
        KeyFixtures.TIME,
        Purpose.STORAGE,
        KeyFixtures.key(id),
        KeyFixtures.registration(id, 1),
        kek);
  }

  final void accept(Command command) {
    system.apply(List.of(proposal(command))).get(0).orThrow();
  }

  final void refuse(Command command) {
    assertThat(system.apply(List.of(proposal(command))).get(0)).isInstanceOf(Result.Refused.class);
  }

  /** Applies an entry, whose last proposal must be refused with this error. */
  final void refuse(Sentinel error, Proposal... entry) {
    assertThat(system.apply(List.of(entry)))
        .last()
        .isInstanceOfSatisfying(
            Result.Refused.class, refused -> assertThat(refused.sentinel()).isEqualTo(error));
  }

  final Proposal proposal(Command command) {
    return new Proposal(new RequestId(state().revision(), 0, ++requests), command);
  }

  final State state() {
    return GoldenApplication.CATALOG.state(system.rows());
  }
}

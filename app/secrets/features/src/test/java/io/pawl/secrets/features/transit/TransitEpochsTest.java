// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit;

import static io.pawl.secrets.features.TestFeatures.TRANSIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.keys.WriterSessions;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.registry.WriterTable;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.system.Entropy;
import io.pawl.secrets.features.transit.service.Ciphertext;
import io.pawl.secrets.features.transit.service.TransitCipher;
import io.pawl.secrets.features.transit.service.TransitKeyPath;
import io.pawl.secrets.features.transit.service.TransitService;
import io.pawl.secrets.features.transit.service.TransitService.Item;
import io.pawl.secrets.features.transit.state.TransitSlice;
import io.pawl.secrets.features.transit.state.TransitTable;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.pipeline.Outcome;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.MountTable;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TransitEpochsTest {
  private final ScriptedFollower follower = new ScriptedFollower(List.of(TRANSIT));

  /**
   * Clients choose how many versions exist, so whatever a member remembers about each one could be
   * evicted. A new cipher stands for that.
   */
  @Test
  void a_member_registers_once_per_version_without_remembering_it() {
    TransitKeyPath key = new TransitKeyPath(addMount("transit/"), "key");
    Nonce first = encrypt(key);
    long revision = follower.leader.revision();

    Nonce second = encrypt(key);

    assertThat(follower.leader.revision()).isEqualTo(revision);
    assertThat(second).isNotEqualTo(first);
  }

  @Test
  void a_restarted_process_registers_a_new_epoch_even_if_its_random_numbers_repeat() {
    TransitKeyPath key = new TransitKeyPath(addMount("transit/"), "key");
    var unused = encrypt(key);
    State state = follower.leader.readableState();
    DekId id = TransitTable.version(state, key.name(), 1).orElseThrow().id();
    Keystore keys = follower.member.server.storageCipher().keys().keystore();

    for (int start = 0; start < 3; start++) {
      new WriterSessions(
              new NodeName("n2"), keys, follower, follower.member.replica.state(), new Zeros())
          .sharedNonces(id)
          .join();
    }

    assertThat(WriterTable.summary(state, id).highestEpoch()).isEqualTo(2);
  }

  private static final class Zeros implements Entropy {
    @Override
    public void fill(byte[] bytes) {}
  }

  private Mount addMount(String path) {
    follower.commitElsewhere(
        new MountChange.Add(new Mount(path, 0, TransitSlice.TYPE, Mount.Settings.UNSET)));
    return MountTable.get(follower.leader.readableState(), path).orElseThrow();
  }

  /** Also creates the key, if it is missing. */
  private Nonce encrypt(TransitKeyPath key) {
    Entropy entropy = follower.member.environment.entropy();
    TransitService transit =
        new TransitService(
            new TransitCipher(
                follower.member.server.storageCipher(),
                entropy,
                follower.member.environment.metrics()),
            entropy);
    Item<Bytes> item = new Item<>(Bytes.EMPTY, Bytes.EMPTY, 0);
    Outcome<Ciphertext> outcome =
        follower.succeed(transit.encrypt(key, List.of(() -> item))).get(0);
    return Envelope.decode(InMemoryMember.resultOf(outcome).envelope()).orElseThrow().nonce();
  }
}

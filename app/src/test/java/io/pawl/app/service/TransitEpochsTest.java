// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.pipeline.Outcome;
import io.pawl.app.service.keys.WriterSessions;
import io.pawl.app.service.transit.Ciphertext;
import io.pawl.app.service.transit.KeyPath;
import io.pawl.app.service.transit.TransitCipher;
import io.pawl.app.service.transit.TransitService;
import io.pawl.app.service.transit.TransitService.Item;
import io.pawl.domain.Command;
import io.pawl.domain.State;
import io.pawl.domain.key.DekId;
import io.pawl.domain.mount.Mount;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.NodeName;
import io.pawl.ports.Entropy;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TransitEpochsTest {
  private final ScriptedFollower follower = new ScriptedFollower();

  /**
   * Clients choose how many versions exist, so whatever a member remembers about each one could be
   * evicted. A new cipher stands for that.
   */
  @Test
  void a_member_registers_once_per_version_without_remembering_it() {
    KeyPath key = new KeyPath(addMount("transit/"), "key");
    Nonce first = encrypt(key);
    long revision = follower.leader.revision();

    Nonce second = encrypt(key);

    assertThat(follower.leader.revision()).isEqualTo(revision);
    assertThat(second).isNotEqualTo(first);
  }

  @Test
  void a_restarted_process_registers_a_new_epoch_even_if_its_random_numbers_repeat() {
    KeyPath key = new KeyPath(addMount("transit/"), "key");
    var unused = encrypt(key);
    State state = new State(follower.leaderStore);
    DekId id = state.transit().version(key.name(), 1).orElseThrow().id();
    Keystore keys = follower.member.writes.cipher().keys().keystore();

    for (int start = 0; start < 3; start++) {
      new WriterSessions(new NodeName("n2"), keys, follower, follower.store, new Zeros())
          .transitNonces(id)
          .join();
    }

    assertThat(state.writers().summary(id).highestEpoch()).isEqualTo(2);
  }

  private static final class Zeros implements Entropy {
    @Override
    public void fill(byte[] bytes) {}

    @Override
    public long nanos() {
      return 0;
    }
  }

  private Mount addMount(String path) {
    follower.commitElsewhere(
        new Command.AddMount(new Mount(path, 0, Mount.Type.TRANSIT, Mount.Settings.UNSET)));
    return new State(follower.leaderStore).mounts().get(path).orElseThrow();
  }

  /** Also creates the key, if it is missing. */
  private Nonce encrypt(KeyPath key) {
    Entropy entropy = follower.member.environment.entropy();
    TransitService transit =
        new TransitService(new TransitCipher(follower.member.writes.cipher(), entropy), entropy);
    Item<Bytes> item = new Item<>(Bytes.EMPTY, Bytes.EMPTY, 0);
    Outcome<Ciphertext> outcome =
        follower.succeed(transit.encrypt(key, List.of(() -> item))).get(0);
    return Envelope.decode(InMemoryMember.resultOf(outcome).envelope()).orElseThrow().nonce();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit;

import static io.pawl.secrets.features.TestFeatures.TRANSIT;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.key.KeyTable;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Result.Refused;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.TransitError;
import io.pawl.secrets.features.transit.service.TransitCipher;
import io.pawl.secrets.features.transit.service.TransitRotation;
import io.pawl.secrets.features.transit.state.KeyMaterial;
import io.pawl.secrets.features.transit.state.TransitChange;
import io.pawl.secrets.features.transit.state.TransitKey;
import io.pawl.secrets.features.transit.state.TransitName;
import io.pawl.secrets.server.ScriptedFollower;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class TransitRotationTest {
  private static final long PERIOD = TransitKey.MIN_ROTATE_PERIOD;

  private final ScriptedFollower follower = new ScriptedFollower(List.of(TRANSIT));

  @Test
  void a_full_mount_is_tried_once_and_does_not_hold_up_the_next() {
    List<TransitName> names =
        List.of(new TransitName(1, "a"), new TransitName(1, "b"), new TransitName(2, "c"));
    names.forEach(this::create);
    follower.catchUp();
    List<TransitName> tried = new ArrayList<>();
    Function<Command, CompletableFuture<Result>> refuse =
        command -> {
          tried.add(((TransitChange) command).name());
          return completedFuture(new Refused(TransitError.TRANSIT_KEYS_FULL, ""));
        };

    new TransitRotation(
            follower.member.server.storageCipher(),
            follower.member.server.require(TransitCipher.class))
        .plan(follower.member.replica.state(), PERIOD)
        .forEach(step -> follower.await(step.run(refuse)));

    assertThat(tried).containsExactly(names.get(0), names.get(2));
  }

  /** A rotation never decrypts the material, so only the envelope's header matters. */
  private void create(TransitName name) {
    State state = follower.leader.readableState();
    long storageKey = KeyTable.activeStorageKey(state).orElseThrow().value();
    byte[] envelope =
        ByteBuffer.allocate(KeyMaterial.ENVELOPE_LENGTH)
            .put(new byte[] {2, 0})
            .putInt((int) storageKey)
            .array();
    KeyMaterial material = new KeyMaterial(new DekId(state.revision()), 0, Bytes.wrap(envelope));
    follower.commitElsewhere(new TransitChange.Create(name, PERIOD, material));
  }
}

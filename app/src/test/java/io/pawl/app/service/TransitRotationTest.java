// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.Command;
import io.pawl.domain.Result;
import io.pawl.domain.Result.Refused;
import io.pawl.domain.State;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.transit.KeyMaterial;
import io.pawl.domain.transit.TransitChange;
import io.pawl.domain.transit.TransitKey;
import io.pawl.domain.transit.TransitName;
import io.pawl.domain.wire.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class TransitRotationTest {
  private static final long PERIOD = TransitKey.MIN_ROTATE_PERIOD;

  private final ScriptedFollower follower = new ScriptedFollower();

  @Test
  void a_full_mount_is_tried_once_and_does_not_hold_up_the_next() {
    List<TransitName> names =
        List.of(new TransitName(1, "a"), new TransitName(1, "b"), new TransitName(2, "c"));
    names.forEach(this::create);
    follower.catchUp();
    List<TransitName> tried = new ArrayList<>();
    Function<Command, CompletableFuture<Result>> refuse =
        command -> {
          tried.add(((Command.ChangeTransit) command).change().name());
          return completedFuture(new Refused(Sentinel.TRANSIT_KEYS_FULL, ""));
        };

    follower
        .member
        .transitRotation
        .plan(new State(follower.store), PERIOD)
        .forEach(step -> follower.await(step.run(refuse)));

    assertThat(tried).containsExactly(names.get(0), names.get(2));
  }

  /** A rotation never decrypts the material, so only the envelope's header matters. */
  private void create(TransitName name) {
    State state = new State(follower.leaderStore);
    long storageKey = state.keys().activeStorageKey().orElseThrow().value();
    byte[] envelope =
        ByteBuffer.allocate(KeyMaterial.ENVELOPE_LENGTH)
            .put(new byte[] {2, 0})
            .putInt((int) storageKey)
            .array();
    KeyMaterial material = new KeyMaterial(new DekId(state.revision()), 0, Bytes.wrap(envelope));
    follower.commitElsewhere(
        new Command.ChangeTransit(new TransitChange.Create(name, PERIOD, material)));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv;

import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.kv.ValueFixtures.path;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.jobs.Job;
import io.pawl.core.internal.replica.keys.Reencryption;
import io.pawl.domain.key.KeyTable;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.kv.service.Edit;
import io.pawl.secrets.features.kv.service.ValueWrites;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.kv.state.ValueChange.Delete;
import io.pawl.secrets.features.kv.state.ValueChange.Put;
import io.pawl.secrets.features.kv.state.ValueChange.Undo;
import io.pawl.secrets.features.kv.state.ValueMetadata;
import io.pawl.secrets.features.kv.state.ValueName;
import io.pawl.secrets.features.kv.state.ValueTable;
import io.pawl.secrets.features.kv.state.Write;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.state.mount.ValueSettings.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ReencryptionTest {
  private final ScriptedFollower follower = new ScriptedFollower(List.of(KV));
  private final ValueWrites writes = follower.member.server.require(ValueWrites.class);
  private final InMemoryMember member = follower.member;
  private final Reencryption reencryption = member.replica.keys().reencryption();

  private final List<Write> batches = new ArrayList<>();

  @Test
  void damaged_versions_are_skipped_and_not_tried_again_until_the_backlog_changes() {
    for (int i = 0; i < 2; i++) {
      putCorrupt("value", 1 << 20);
      put("value", 1 << 20);
    }
    DekId old = rotate();

    plan().forEach(this::run);
    assertThat(ciphertextsUnder(old)).isEqualTo(2);
    assertThat(plan()).isEmpty();

    DekId next = rotate();
    plan().forEach(this::run);
    assertThat(ciphertextsUnder(next)).isZero();
    assertThat(plan()).isEmpty();
  }

  @Test
  void a_batch_is_small_unless_a_single_version_is_large() {
    for (int i = 0; i < 120; i++) {
      for (int version = 0; version < 3; version++) {
        put("small/" + i, 1);
      }
    }
    put("large/1", 1 << 20);
    put("large/2", 1 << 20);
    DekId old = rotate();

    plan().forEach(this::run);

    assertThat(ciphertextsUnder(old)).isZero();
    assertThat(batches)
        .filteredOn(batch -> batch.changes().size() > 1)
        .isNotEmpty()
        .allSatisfy(
            batch ->
                assertThat(batch.changes())
                    .hasSizeLessThanOrEqualTo(256)
                    .noneMatch(change -> change.name().value().startsWith("large/")));
  }

  /** An undo copies an envelope under the old key, and here leaves the count as it was. */
  @Test
  void a_version_that_appears_behind_the_scan_is_found_by_the_next_one() {
    put("value", 9);
    DekId old = rotate();
    put("value", 9);
    List<Job.Step> steps = plan();

    follower.commitElsewhere(
        new Write(0, List.of(new Undo(new ValueName("value"), Condition.NONE))));
    steps.forEach(this::run);
    assertThat(ciphertextsUnder(old)).isOne();

    plan().forEach(this::run);
    assertThat(ciphertextsUnder(old)).isZero();
  }

  /** Each pair of undos evicts the versions that the scan has found, and leaves copies of them. */
  @Test
  void a_client_that_keeps_undoing_cannot_keep_an_old_key_in_use() {
    Update twoVersions = new Update(Optional.of(2L), Optional.empty(), Optional.empty());
    follower.succeed(
        writes.configure(
            path("value"), new ValueMetadata.Update(false, twoVersions, Optional.empty())));
    put("value", 1);
    put("value", 2);
    DekId old = rotate();

    for (int pass = 0; pass < 3; pass++) {
      List<Job.Step> steps = plan();
      undoTwiceConcurrently("value");
      steps.forEach(this::run);
    }

    assertThat(ciphertextsUnder(old)).isZero();
  }

  /** The second undo stands for a request that has read the same history as the first. */
  private void undoTwiceConcurrently(String name) {
    follower.catchUp();
    follower.succeed(writes.undo(path(name), Condition.NONE));
    follower.commitElsewhere(new Write(0, List.of(new Undo(new ValueName(name), Condition.NONE))));
  }

  @Test
  void a_damaged_version_under_an_old_key_can_be_undone() {
    put("value", 9);
    putCorrupt("value", 9);
    DekId old = rotate();
    follower.catchUp();

    follower.succeed(writes.undo(path("value"), Condition.NONE));

    assertThat(ciphertextsUnder(old)).isOne();
  }

  private List<Job.Step> plan() {
    follower.catchUp();
    return reencryption.plan(follower.member.replica.state(), 0).toList();
  }

  private void run(Job.Step step) {
    follower.await(
        step.run(
            command -> {
              batches.add((Write) command);
              follower.commitElsewhere(command);
              return completedFuture(new Done(1, 0));
            }));
  }

  private long ciphertextsUnder(DekId key) {
    return KeyTable.ciphertextsUnder(follower.leader.readableState(), key);
  }

  /** Returns the key that was replaced. */
  private DekId rotate() {
    DekId old = KeyTable.activeStorageKey(follower.leader.readableState()).orElseThrow();
    follower.succeed(member.rotate(Purpose.STORAGE));
    return old;
  }

  private void put(String name, int length) {
    Bytes plaintext = Bytes.wrap(new byte[length]);
    follower.succeed(writes.put(new Edit.Store(path(name), Condition.NONE, "", plaintext)));
  }

  /** Stores an envelope that was encrypted for another name, so that it fails authentication. */
  private void putCorrupt(String name, int length) {
    ValueName source = new ValueName("source");
    put(source.value(), length);
    State state = follower.leader.readableState();
    Bytes envelope =
        ValueTable.envelope(
                state,
                source,
                ValueTable.history(state, source).orElseThrow().newest().orElseThrow())
            .orElseThrow();
    follower.commitElsewhere(
        new Write(
            0,
            List.of(
                new Put(new ValueName(name), Condition.NONE, "", envelope),
                new Delete(source, Condition.NONE, true))));
  }
}

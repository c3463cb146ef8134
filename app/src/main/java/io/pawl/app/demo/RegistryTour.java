// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import static com.google.common.base.Preconditions.checkState;

import io.pawl.app.client.KeyApi;
import io.pawl.app.client.PawlClient;
import io.pawl.domain.Result;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.writer.Incarnation;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.NodeName;
import io.pawl.domain.writer.NodeSlot;
import io.pawl.domain.writer.Registration;
import io.pawl.domain.writer.RegistrationOutcome.Accepted;
import io.pawl.domain.writer.RegistrationOutcome.Advanced;
import io.pawl.domain.writer.RegistrationOutcome.Inserted;
import io.pawl.domain.writer.RegistrationOutcome.Replayed;
import java.util.stream.IntStream;

/** The part of the demo that provokes each outcome of the registry dispatch through the API. */
final class RegistryTour {
  private static final NodeName ALPHA = new NodeName("alpha");

  private final PawlClient client;
  private final Transcript transcript;
  private final DekId key;

  RegistryTour(PawlClient client, Transcript transcript) {
    this.client = client;
    this.transcript = transcript;
    this.key = client.keys().active(Purpose.STORAGE);
  }

  void play() {
    expect(register(ALPHA, 0, 1), Inserted.class);
    transcript.endStep("Inserted: a new writer claims its slot.");

    expect(register(ALPHA, 1, 2), Advanced.class);
    transcript.endStep("Advanced: the writer restarts, and registers the next epoch.");

    expect(register(ALPHA, 1, 2), Replayed.class);
    transcript.endStep("Replayed: the same process retries after a lost response.");

    expect(register(ALPHA, 1, 3), Sentinel.WRITER_CLONED);
    transcript.endStep("Cloned: a copy of the machine requests the same epoch, and is rejected.");

    expect(register(ALPHA, 0, 4), Sentinel.EPOCH_ROLLBACK);
    transcript.endStep("EpochRollback: a restored disk requests an old epoch, and is rejected.");

    expect(register(collidingWith(ALPHA), 2, 5), Sentinel.SLOT_TAKEN);
    transcript.endStep("SlotCollision: another writer hashes to the same slot, and is rejected.");
  }

  /** Real writers generate random incarnations. Small numbers are easier to follow. */
  private Result register(NodeName writer, int epoch, int incarnation) {
    NodeId node = NodeId.of(writer);
    transcript.add(
        "POST /v1/writers/%s (slot %s, epoch %s, incarnation %s)"
            .formatted(writer.value(), node.slot(), epoch, incarnation));
    return client
        .cluster()
        .registerWriter(
            writer,
            new Registration(
                key, node, new LocalEpoch(epoch), new Incarnation.Present(0, incarnation)));
  }

  private void expect(Result result, Class<? extends Accepted> expected) {
    Accepted outcome = result.orThrow().registration().orElseThrow();
    checkState(expected.isInstance(outcome), "Expected %s, but got %s.", expected, outcome);
    transcript.add(
        "%s: the latest epoch is %s"
            .formatted(KeyApi.RegisterResponse.nameOf(outcome), outcome.row().lastEpoch()));
  }

  private void expect(Result result, Sentinel expected) {
    if (!(result instanceof Result.Refused refused && refused.sentinel() == expected)) {
      throw new IllegalStateException("Expected %s, but got %s.".formatted(expected, result));
    }
    transcript.add(refused.sentinel() + ": " + refused.detail());
  }

  /** A slot has only 16 bits, so a collision takes about 65,536 tries to find. */
  private static NodeName collidingWith(NodeName writer) {
    NodeSlot slot = NodeId.of(writer).slot();
    return IntStream.iterate(0, n -> n + 1)
        .mapToObj(n -> new NodeName("beta-" + n))
        .filter(name -> NodeId.of(name).slot().equals(slot))
        .findFirst()
        .orElseThrow();
  }
}

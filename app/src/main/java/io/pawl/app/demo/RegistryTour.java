// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import static com.google.common.base.Preconditions.checkState;

import io.pawl.app.api.KeyApi;
import io.pawl.app.client.PawlClient;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.NodeName;
import io.pawl.domain.writer.NodeSlot;
import java.util.stream.IntStream;

/** The part of the demo that provokes each outcome of the registry dispatch through the API. */
final class RegistryTour {
  private static final NodeName ALPHA = new NodeName("alpha");

  private final PawlClient client;
  private final Transcript transcript;
  private final long key;

  RegistryTour(PawlClient client, Transcript transcript) {
    this.client = client;
    this.transcript = transcript;
    this.key = client.keys().active(Purpose.STORAGE).orElseThrow();
  }

  void play() {
    expect(register(ALPHA, 0, 1), "inserted");
    transcript.endStep("Inserted: a new writer claims its slot.");

    expect(register(ALPHA, 1, 2), "advanced");
    transcript.endStep("Advanced: the writer restarts, and registers the next epoch.");

    expect(register(ALPHA, 1, 2), "replayed");
    transcript.endStep("Replayed: the same process retries after a lost response.");

    expect(register(ALPHA, 1, 3), "WRITER_CLONED");
    transcript.endStep("Cloned: a copy of the machine requests the same epoch, and is rejected.");

    expect(register(ALPHA, 0, 4), "EPOCH_ROLLBACK");
    transcript.endStep("EpochRollback: a restored disk requests an old epoch, and is rejected.");

    expect(register(collidingWith(ALPHA), 2, 5), "SLOT_TAKEN");
    transcript.endStep("SlotCollision: another writer hashes to the same slot, and is rejected.");
  }

  /** Registers an epoch. Real incarnations are random, but small numbers are easier to follow. */
  private String register(NodeName writer, int epoch, int incarnation) {
    transcript.add(
        "POST /v1/writers/%s (slot %s, epoch %s, incarnation %s)"
            .formatted(writer.value(), NodeId.of(writer).slot(), epoch, incarnation));
    var request = new KeyApi.RegisterRequest(key, epoch, "%032x".formatted(incarnation));
    try {
      KeyApi.RegisterResponse accepted = client.cluster().registerWriter(writer.value(), request);
      return "%s: the latest epoch is %s".formatted(accepted.outcome(), accepted.writer().last());
    } catch (Fault refusal) {
      return refusal.sentinel() + ": " + refusal.detail();
    }
  }

  private void expect(String result, String outcome) {
    checkState(result.startsWith(outcome + ":"), "Expected %s, but got %s", outcome, result);
    transcript.add(result);
  }

  /** Finds another name with the same 16-bit slot, which takes about 65,536 tries. */
  private static NodeName collidingWith(NodeName writer) {
    NodeSlot slot = NodeId.of(writer).slot();
    return IntStream.iterate(0, n -> n + 1)
        .mapToObj(n -> new NodeName("beta-" + n))
        .filter(name -> NodeId.of(name).slot().equals(slot))
        .findFirst()
        .orElseThrow();
  }
}

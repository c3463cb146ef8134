// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.demo;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.CaseFormat;
import com.google.common.collect.ImmutableMap;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.registry.RegistrationOutcome;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.secrets.client.ClusterAdmin;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.demo.Line.Tone;
import java.io.IOException;
import java.util.HexFormat;
import java.util.stream.IntStream;

/** The defense: a writer registers its next epoch with the cluster whenever it starts. */
final class RegisteredStartup implements Attack.Startup {
  private static final ImmutableMap<Sentinel, Class<?>> REFUSALS =
      ImmutableMap.of(
          CoreError.EPOCH_ROLLBACK, RegistrationOutcome.EpochRollback.class,
          CoreError.WRITER_CLONED, RegistrationOutcome.Cloned.class,
          CoreError.SLOT_TAKEN, RegistrationOutcome.SlotCollision.class);

  private final ClusterAdmin cluster;
  private final Transcript transcript;

  /** The registry has rows only for the cluster's keys, so the writer borrows the ID of one. */
  private final DekId key;

  RegisteredStartup(PawlClient client, Transcript transcript) {
    this.cluster = client.cluster();
    this.transcript = transcript;
    this.key = new DekId(client.keys().active(Purpose.STORAGE).orElseThrow());
  }

  @Override
  public void start(String event, CounterWriter writer) throws IOException {
    KeyApi.RegisterRequest request = request(writer.epoch() + 1);
    if (!register(event, writer.name(), request)) {
      request = request(latestEpoch(writer.name()) + 1);
      checkState(register("  Recover: read the registry", writer.name(), request));
    }
    writer.beginEpoch(request.epoch());
  }

  /** Starts a new writer, which ignores the first response as if it had been lost. */
  void startWithRetry(CounterWriter writer) throws IOException {
    KeyApi.RegisterRequest request = request(writer.epoch() + 1);
    checkState(register("Start", writer.name(), request));
    checkState(register("  Retry, as after a lost response", writer.name(), request));
    writer.beginEpoch(request.epoch());
  }

  /** Registers another name with the same 16-bit slot. Finding one takes about 65,536 tries. */
  void collideWith(NodeName writer) {
    NodeSlot slot = NodeId.of(writer).slot();
    NodeName other =
        IntStream.iterate(0, n -> n + 1)
            .mapToObj(n -> new NodeName("beta-" + n))
            .filter(name -> NodeId.of(name).slot().equals(slot))
            .findFirst()
            .orElseThrow();
    String event = "Start %s, also in slot %s".formatted(other.value(), slot);
    checkState(!register(event, other, request(1)), "Two writers share slot %s.", slot);
  }

  /** The incarnation exists only in memory, so a copy of the disk cannot repeat it. */
  private KeyApi.RegisterRequest request(int epoch) {
    byte[] incarnation = new byte[16];
    new SystemEntropy().fill(incarnation);
    return new KeyApi.RegisterRequest(key.value(), epoch, HexFormat.of().formatHex(incarnation));
  }

  /** Shows the outcome of a registration, and returns whether the epoch was granted. */
  private boolean register(String event, NodeName writer, KeyApi.RegisterRequest request) {
    String attempt = "register epoch %s: ".formatted(request.epoch());
    try {
      String outcome = cluster.registerWriter(writer.value(), request).outcome();
      transcript.show(event, attempt + CaseFormat.LOWER_CAMEL.to(CaseFormat.UPPER_CAMEL, outcome));
      return true;
    } catch (Fault fault) {
      Class<?> refusal = REFUSALS.get(fault.sentinel());
      if (refusal == null) {
        throw fault;
      }
      transcript.show(Tone.SAFE, event, attempt + refusal.getSimpleName() + ", refused");
      return false;
    }
  }

  private int latestEpoch(NodeName writer) {
    String slot = NodeId.of(writer).slot().toString();
    return cluster.writers(key).stream()
        .filter(row -> row.slot().equals(slot))
        .findFirst()
        .orElseThrow()
        .last();
  }
}

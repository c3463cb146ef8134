// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import static com.google.common.base.Preconditions.checkState;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableMap;
import io.pawl.app.demo.Line.Tone;
import io.pawl.core.DataKey.Purpose;
import io.pawl.core.Node;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.RegistrationOutcome;
import io.pawl.domain.registry.RegistrationResults;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.ports.system.Entropy;
import java.io.IOException;
import java.util.stream.IntStream;

/** The defense: a writer registers its next epoch with the cluster whenever it starts. */
final class RegisteredStartup implements Attack.Startup {
  private static final ImmutableMap<Sentinel, Class<?>> REFUSALS =
      ImmutableMap.of(
          CoreError.EPOCH_ROLLBACK, RegistrationOutcome.EpochRollback.class,
          CoreError.WRITER_CLONED, RegistrationOutcome.Cloned.class,
          CoreError.SLOT_TAKEN, RegistrationOutcome.SlotCollision.class);

  private final Entropy entropy = new SystemEntropy();
  private final ReplicatedRegistry registry;
  private final Transcript transcript;

  /**
   * The registry has rows only for the cluster's raft keys, so the writer borrows the ID of one.
   */
  private final DekId key;

  RegisteredStartup(Node member, Transcript transcript) {
    this.registry = ReplicatedRegistry.of(member);
    this.transcript = transcript;
    this.key = new DekId(member.database().keys().active(Purpose.RAFT).join());
  }

  @Override
  public void start(String event, CounterWriter writer) throws IOException {
    Registration request = request(writer.name(), writer.epoch() + 1);
    if (!register(event, request)) {
      LocalEpoch latest = registry.read(request.rowKey()).orElseThrow().lastEpoch();
      request = request(writer.name(), latest.value() + 1);
      checkState(register("  Recover: read the registry", request));
    }
    writer.beginEpoch(request.epoch().value());
  }

  /** Starts a new writer, which ignores the first response as if it had been lost. */
  void startWithRetry(CounterWriter writer) throws IOException {
    Registration request = request(writer.name(), writer.epoch() + 1);
    checkState(register("Start", request));
    checkState(register("  Retry, as after a lost response", request));
    writer.beginEpoch(request.epoch().value());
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
    checkState(!register(event, request(other, 1)), "Two writers share slot %s.", slot);
  }

  /** The incarnation exists only in memory, so a copy of the disk cannot repeat it. */
  private Registration request(NodeName writer, int epoch) {
    return new Registration(key, NodeId.of(writer), new LocalEpoch(epoch), entropy.incarnation());
  }

  /** Shows the outcome of a registration, and returns whether the epoch was granted. */
  private boolean register(String event, Registration request) {
    String attempt = "register epoch %s: ".formatted(request.epoch());
    Result result = registry.register(request);
    if (result instanceof Result.Refused refused && REFUSALS.containsKey(refused.sentinel())) {
      Class<?> refusal = requireNonNull(REFUSALS.get(refused.sentinel()));
      transcript.show(Tone.SAFE, event, attempt + refusal.getSimpleName() + ", refused");
      return false;
    }
    RegistrationOutcome outcome = RegistrationResults.outcomeOf(result.orThrow());
    transcript.show(event, attempt + outcome.getClass().getSimpleName());
    return true;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.bench;

import static com.google.common.base.Preconditions.checkState;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.pawl.domain.key.DekId;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.RegistrationOutcome;
import io.pawl.domain.registry.WriterRegistry;
import io.pawl.domain.registry.WriterRow;
import java.util.Optional;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/// Decides a registration, for each outcome of the registry dispatch.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 300, timeUnit = MILLISECONDS)
@Measurement(iterations = 5, time = 300, timeUnit = MILLISECONDS)
public class DispatchBenchmark {
  private static final long OWNER = 0x1_0001;
  private static final long OTHER_NODE_IN_SLOT = 0x2_0001;
  private static final int EPOCH = 5;
  private static final long INCARNATION = 1;

  @Param({"Inserted", "Advanced", "Replayed", "Cloned", "EpochRollback", "SlotCollision"})
  String outcome;

  private Optional<WriterRow> stored;
  private Registration registration;

  @Setup
  public void setUp() {
    Registration last = registration(OWNER, EPOCH, INCARNATION);
    WriterRow row = new WriterRow(last.node(), last.epoch(), last.epoch(), last.incarnation());
    stored = outcome.equals("Inserted") ? Optional.empty() : Optional.of(row);
    registration =
        switch (outcome) {
          case "Advanced" -> registration(OWNER, EPOCH + 1, INCARNATION + 1);
          case "Cloned" -> registration(OWNER, EPOCH, INCARNATION + 1);
          case "EpochRollback" -> registration(OWNER, EPOCH - 1, INCARNATION + 1);
          case "SlotCollision" -> registration(OTHER_NODE_IN_SLOT, EPOCH, INCARNATION + 1);
          default -> registration(OWNER, EPOCH, INCARNATION);
        };
    String actual = decide().getClass().getSimpleName();
    checkState(actual.equals(outcome), "The outcome is %s, not %s.", actual, outcome);
  }

  private static Registration registration(long node, int epoch, long incarnation) {
    return new Registration(
        new DekId(1), new NodeId(node), new LocalEpoch(epoch), new Incarnation(0, incarnation));
  }

  @Benchmark
  public RegistrationOutcome decide() {
    return WriterRegistry.decide(stored, registration);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.core.DataKey.Purpose.RAFT;
import static io.pawl.core.DataKey.Purpose.STORAGE;
import static io.pawl.ports.testkit.Deadline.await;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.key.DekId;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.registry.Register;
import io.pawl.domain.registry.Registration;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.ports.system.Entropy;
import io.pawl.ports.testkit.Deadline;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Provokes the events that the metrics of the keys describe, on a real node.
/// [FailedAuthenticationsTest] does so for tampering.
final class KeyMetricsTest {
  private static final int EPOCHS = LocalEpoch.MAX + 1;

  private final Entropy entropy = new SystemEntropy();

  @TempDir Path home;

  private NodeBuilder standalone() {
    return Node.builder().data(home).store("mvstore").kek(new KekSource(FaultyKek::new));
  }

  /// Has the node measure its database now, instead of waiting until it does so by itself.
  private static Metrics measure(Node node) {
    node.awaitReady(Deadline.TIMEOUT);
    return node.metrics();
  }

  @Test
  void a_rotation_resets_the_age_of_its_key_and_grows_the_ring_until_a_retirement() {
    AtomicReference<Instant> now = new AtomicReference<>(Instant.ofEpochSecond(1_800_000_000));
    NodeBuilder builder = standalone().wallClock(now::get);
    builder.create();
    try (Node node = builder.start()) {
      Keys keys = node.database().keys();
      long first = keys.active(RAFT);
      now.updateAndGet(it -> it.plus(Duration.ofDays(10)));
      assertThat(node.metrics().activeKeyAge(RAFT)).hasValue(Duration.ofDays(10));
      assertThat(node.metrics().keyRingSize()).hasValue(2);

      keys.rotate(RAFT);
      now.updateAndGet(it -> it.plus(Duration.ofDays(1)));

      assertThat(measure(node).keyRingSize()).hasValue(3);
      assertThat(node.metrics().activeKeyAge(RAFT)).hasValue(Duration.ofDays(1));
      assertThat(node.metrics().activeKeyAge(STORAGE)).hasValue(Duration.ofDays(11));

      keys.retire(first);

      assertThat(measure(node).keyRingSize()).hasValue(2);
    }
  }

  @Test
  void the_epochs_left_are_those_of_the_writer_with_the_fewest_under_the_active_key() {
    ExposedLog log = new ExposedLog();
    standalone().create();
    try (Node node = log.installIn(standalone()).start()) {
      assertThat(node.metrics().epochsLeft()).hasValue(EPOCHS);

      join(Ledger.put(node.database(), "key", "value"));
      assertThat(measure(node).epochsLeft().orElseThrow()).isLessThan(EPOCHS);

      Registration ofAnother =
          new Registration(
              new DekId(node.database().keys().active(RAFT)),
              NodeId.of(new NodeName("another")),
              new LocalEpoch(LocalEpoch.MAX - 1000),
              entropy.incarnation());
      log.propose(new Proposal(entropy.requestId(0), new Register(ofAnother))).orThrow();
      assertThat(measure(node).epochsLeft()).hasValue(1000);

      // A rotation registers the first epoch of the member that proposes it.
      node.database().keys().rotate(RAFT);
      assertThat(measure(node).epochsLeft()).hasValue(EPOCHS - 1);
    }
  }

  @Test
  void a_registration_that_loses_to_a_clone_is_counted_and_one_that_succeeds_is_not() {
    standalone().create();
    try (Node node =
        new ExposedLog(this::withCloneThatRegistersFirst).installIn(standalone()).start()) {
      assertThat(node.metrics().refusedRegistrations()).isZero();

      join(Ledger.put(node.database(), "key", "value"));

      assertThat(node.metrics().refusedRegistrations()).isOne();
    }
  }

  /// Just before the node's first registration, registers the same epoch for another process.
  private RunningLog withCloneThatRegistersFirst(RunningLog log) {
    AtomicBoolean hasRegistered = new AtomicBoolean();
    return Reflection.newProxy(
        RunningLog.class,
        (_, method, arguments) -> {
          if (method.getName().equals("propose")
              && arguments[0] instanceof Proposal proposal
              && proposal.command() instanceof Register(Registration own)
              && !hasRegistered.getAndSet(true)) {
            Registration ofClone =
                new Registration(own.dek(), own.node(), own.epoch(), entropy.incarnation());
            return log.propose(new Proposal(entropy.requestId(0), new Register(ofClone)))
                .thenCompose(_ -> log.propose(proposal));
          }
          try {
            return method.invoke(log, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        });
  }

  @Test
  void the_failures_of_the_kek_are_counted_while_they_keep_the_member_from_starting() {
    FaultyKek kek = new FaultyKek();
    kek.beforeUnwrap =
        () -> {
          throw KekError.KEK_UNAVAILABLE.fault("The key service is down.");
        };
    try (Nodes nodes = new Nodes(home, 1)) {
      nodes.startAll();
      assertThat(nodes.get(0).metrics().kekCalls()).isPositive();
      assertThat(nodes.get(0).metrics().kekFailures()).isZero();

      Node node = nodes.start(0, nodes.builder(0).kek(new KekSource(() -> kek)));

      nodes.awaitProblem(0, "The key service is down.");
      Metrics duringOutage = node.metrics();
      assertThat(duringOutage.kekFailures()).isPositive();
      assertThat(duringOutage.keyRingSize()).isEmpty();

      kek.beforeUnwrap = () -> {};
      node.awaitReady(Deadline.TIMEOUT);

      Metrics afterward = node.metrics();
      assertThat(afterward.kekFailures())
          .isGreaterThanOrEqualTo(duringOutage.kekFailures())
          .isLessThan(afterward.kekCalls());
    }
  }

  @Test
  void the_time_of_the_kek_grows_while_a_call_hangs_and_only_then() {
    FaultyKek kek = new FaultyKek();
    CompletableFuture<Void> isHanging = new CompletableFuture<>();
    CompletableFuture<Void> mayRespond = new CompletableFuture<>();
    standalone().create();
    Node node = standalone().kek(new KekSource(() -> kek)).start();
    try (node) {
      long callsBefore = node.metrics().kekCalls();
      kek.beforeUnwrap =
          () -> {
            isHanging.complete(null);
            join(mayRespond);
          };
      CompletableFuture<Long> rotation = node.database().async().keys().rotate(RAFT);
      join(isHanging);

      Metrics earlier = node.metrics();
      long start = System.nanoTime();
      await(() -> System.nanoTime() > start);
      Duration hung = Duration.ofNanos(System.nanoTime() - start);
      Metrics later = node.metrics();
      mayRespond.complete(null);
      join(rotation);

      assertThat(later.kekTime().minus(earlier.kekTime())).isGreaterThanOrEqualTo(hung);
      assertThat(later.kekCalls())
          .as("With a wrap and an unwrap")
          .isGreaterThanOrEqualTo(callsBefore + 2);
      assertThat(node.metrics().kekTime()).isGreaterThanOrEqualTo(later.kekTime());
    }

    Duration total = node.metrics().kekTime();
    assertThat(node.metrics().kekTime()).isEqualTo(total);
    assertThat(node.metrics().kekFailures()).isZero();
  }
}

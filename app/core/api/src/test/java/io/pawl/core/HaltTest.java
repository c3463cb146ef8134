// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static io.pawl.ports.testkit.Deadline.TIMEOUT;
import static io.pawl.ports.testkit.Deadline.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Throwables;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.StoreError;
import io.pawl.ports.testkit.InMemoryKek;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// However an application learns that its node has halted, it learns the original cause.
@Execution(ExecutionMode.CONCURRENT)
final class HaltTest {
  private final FaultyEngine engine = new FaultyEngine();
  private final CompletableFuture<Fault> halted = new CompletableFuture<>();
  private final CompletableFuture<Void> listenerMayReturn = new CompletableFuture<>();
  private final Path home;

  HaltTest(@TempDir Path home) {
    this.home = home;
  }

  @AfterEach
  void releaseListener() {
    listenerMayReturn.complete(null);
  }

  static Stream<Throwable> failuresOfTheApplier() {
    return Stream.of(
        StoreError.STORE_UNAVAILABLE.fault("No space left on device."),
        new IllegalStateException("A bug."),
        new OutOfMemoryError("Java heap space"));
  }

  @ParameterizedTest
  @MethodSource("failuresOfTheApplier")
  void an_entry_that_cannot_be_applied(Throwable failure) {
    try (Nodes nodes = new Nodes(home, 1)) {
      Node node = start(nodes, engine.installIn(nodes.builder(0)));
      engine.beforeCommit = () -> Throwables.throwIfUnchecked(failure);

      CompletableFuture<Void> pending = FaultyEngine.overflowMemtable(node.database());

      String text = failure instanceof Fault fault ? fault.detail() : failure.toString();
      assertThat(join(halted)).hasMessageContaining(text).hasRootCause(failure);
      assertThatThrownBy(() -> join(pending)).hasMessageContainingAll("OUTCOME_UNKNOWN", text);
      assertReportsItsHalt(node);
    }
  }

  @Test
  void a_shortage_of_threads_is_reported_on_a_thread_that_already_runs() {
    CompletableFuture<Thread> listener = new CompletableFuture<>();
    try (Nodes nodes = new Nodes(home, 1)) {
      Node node =
          nodes.start(
              0,
              engine
                  .installIn(nodes.builder(0))
                  .onHalt(any -> listener.complete(Thread.currentThread())));
      node.awaitReady(TIMEOUT);
      Set<Thread> running = Thread.getAllStackTraces().keySet();
      engine.beforeCommit =
          () -> {
            throw new OutOfMemoryError("unable to create native thread");
          };

      FaultyEngine.overflowMemtable(node.database());

      assertThat(join(listener)).isIn(running);
      assertThat(node.health().haltCause().map(Fault::sentinel)).contains(CoreError.OUT_OF_MEMORY);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"pawl-background", "pawl-membership", "pawl-observer"})
  @Tag("faults")
  void an_error_on_a_thread_that_repeats_a_task(String thread) {
    AtomicBoolean isOutOfMemory = new AtomicBoolean();
    InMemoryKek kek =
        new InMemoryKek(1) {
          @Override
          public String kind() {
            if (isOutOfMemory.get() && Thread.currentThread().getName().startsWith(thread)) {
              throw new OutOfMemoryError("Java heap space");
            }
            return super.kind();
          }
        };
    try (Nodes nodes = new Nodes(home, 1)) {
      Node node = start(nodes, nodes.builder(0).kek(new KekSource(() -> kek)));

      isOutOfMemory.set(true);

      assertThat(join(halted)).hasRootCauseInstanceOf(OutOfMemoryError.class);
      assertReportsItsHalt(node);
    }
  }

  @Test
  @Tag("faults")
  void an_error_during_a_scrub() {
    try (Nodes nodes = new Nodes(home, 1)) {
      Node node = start(nodes, nodes.builder(0).store(engine).scrubInterval(Duration.ofSeconds(1)));

      engine.beforeScrub =
          () -> {
            throw new OutOfMemoryError("Java heap space");
          };

      assertThat(join(halted).sentinel()).isEqualTo(CoreError.OUT_OF_MEMORY);
      assertThat(join(halted)).hasMessageContaining("OutOfMemoryError");
      assertReportsItsHalt(node);
    }
  }

  @Test
  @Tag("faults")
  void a_removal_from_the_cluster() {
    try (Nodes nodes = new Nodes(home, 2)) {
      nodes.startAll(node -> node == 0 ? nodes.builder(0) : nodes.builder(1).onHalt(this::onHalt));
      Member second = nodes.database(0).members().get(1);

      nodes.database(0).removeMember(second.id());

      assertThat(join(halted).sentinel()).isEqualTo(LogError.MEMBER_REMOVED);
      assertReportsItsHalt(nodes.get(1));
    }
  }

  @Test
  @Tag("faults")
  void another_kek_than_that_of_the_cluster() {
    try (Nodes nodes = new Nodes(home, 2)) {
      KekSource other = new KekSource(() -> new InMemoryKek(2));
      Node node = nodes.start(1, nodes.builder(1).kek(other).onHalt(this::onHalt));

      nodes.start(0);

      assertThat(join(halted).sentinel()).isEqualTo(KekError.KEK_MISMATCH);
      assertReportsItsHalt(node);
    }
  }

  private Node start(Nodes nodes, NodeBuilder builder) {
    Node node = nodes.start(0, builder.onHalt(this::onHalt));
    node.awaitReady(TIMEOUT);
    // The first write also registers an epoch, so a later one goes straight to its commit.
    join(Ledger.put(node.database(), "first", "value"));
    return node;
  }

  /// Takes its time, as a listener does that shuts down an application.
  private void onHalt(Fault cause) {
    halted.complete(cause);
    listenerMayReturn.join();
  }

  /// Checks the node both before and after it is closed.
  private void assertReportsItsHalt(Node node) {
    assertReports(join(halted), node);
    listenerMayReturn.complete(null);
    node.close();
    assertReports(join(halted), node);
  }

  private void assertReports(Fault cause, Node node) {
    assertThat(node.health().haltCause()).containsSame(cause);
    assertThat(node.health().problems()).singleElement().asString().contains(cause.detail());
    assertThat(node.metrics().rows()).isEmpty();
    assertThatThrownBy(() -> node.awaitReady(TIMEOUT)).isSameAs(cause);
    assertThatThrownBy(() -> node.backUp(home.resolve("backup"))).isSameAs(cause);

    assertThatThrownBy(node.database().async().run(tx -> {})::join).cause().isSameAs(cause);
  }
}

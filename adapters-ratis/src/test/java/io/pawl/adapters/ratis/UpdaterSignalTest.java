// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import static io.pawl.ports.testkit.Deadline.await;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitForSignal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Ratis' updater is the thread that applies committed entries.
final class UpdaterSignalTest {

  @Test
  void a_commit_is_not_missed_if_the_updater_is_not_waiting_yet(@TempDir Path directory)
      throws Exception {
    try (TestCluster cluster = TestCluster.started(directory, 1)) {
      cluster.append(1);
      AwaitForSignal signal = signalOf(cluster.log("n1").division());
      MemoryApplier applier = cluster.applier("n1");
      applier.block();
      try {
        cluster.log("n1").propose(TestCluster.proposal(2));
        await(applier::isWaiting);

        signal.signal();

        assertThat(signal.await(1, MILLISECONDS)).isTrue();
      } finally {
        applier.resume();
      }
    }
  }

  private static AwaitForSignal signalOf(RaftServer.Division division)
      throws ReflectiveOperationException {
    Supplier<?> updater = (Supplier<?>) read(read(division, "state"), "stateMachineUpdater");
    return (AwaitForSignal) read(updater.get(), "awaitForSignal");
  }

  private static Object read(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.ports.log.RunningLog;
import io.pawl.ports.testkit.Deadline;
import io.pawl.ports.testkit.ReplicatedLogContract;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class RatisLogContractTest extends ReplicatedLogContract {
  @TempDir Path home;

  @Override
  protected Cluster startCluster() {
    return new RatisCluster(TestCluster.started(home, NAMES.size()));
  }

  private record RatisCluster(TestCluster members) implements Cluster {
    @Override
    public RunningLog log(String name) {
      return members.log(name);
    }

    @Override
    public List<Long> applied(String name) {
      return members.applier(name).proposals();
    }

    @Override
    public void pause(String name) {
      members.applier(name).block();
    }

    @Override
    public void resume(String name) {
      members.applier(name).resume();
    }

    @Override
    public void stop(String name) {
      members.stop(name);
    }

    @Override
    public void restart(String name) {
      members.start(name);
    }

    @Override
    public void await(BooleanSupplier condition) {
      Deadline.await(condition);
    }

    @Override
    public void close() {
      members.close();
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import io.pawl.adapters.ratis.RatisEngine;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.ports.log.Applier;
import io.pawl.ports.log.LogCipher;
import io.pawl.ports.log.LogEngine;
import io.pawl.ports.log.LogFiles;
import io.pawl.ports.log.LogSettings;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.log.Snapshots;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Runs one node on Ratis as usual, and lets a test propose commands that the API has no call for.
public final class ExposedLog implements LogEngine {
  private final LogEngine ratis = new RatisEngine();
  private final CompletableFuture<RunningLog> running = new CompletableFuture<>();
  private final UnaryOperator<RunningLog> decorator;

  public ExposedLog() {
    this(UnaryOperator.identity());
  }

  /// @param decorator returns the log that the node uses, so that a test can act between its calls
  ExposedLog(UnaryOperator<RunningLog> decorator) {
    this.decorator = decorator;
  }

  public NodeBuilder installIn(NodeBuilder builder) {
    return builder.log(this);
  }

  public Result propose(Proposal proposal) {
    return Deadline.join(running.thenCompose(log -> log.propose(proposal)));
  }

  @Override
  public void check() {
    ratis.check();
  }

  @Override
  public LogFiles files(Path directory, ClusterId cluster) {
    return ratis.files(directory, cluster);
  }

  @Override
  public Optional<? extends LogFiles> findIn(Path directory) throws IOException {
    return ratis.findIn(directory);
  }

  @Override
  public RunningLog start(
      LogSettings settings,
      Applier applier,
      Snapshots snapshots,
      LogCipher cipher,
      Consumer<Fault> halt) {
    RunningLog log = ratis.start(settings, applier, snapshots, cipher, halt);
    running.complete(log);
    return decorator.apply(log);
  }
}

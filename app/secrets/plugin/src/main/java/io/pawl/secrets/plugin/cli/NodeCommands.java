// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli;

import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.app.cli.command.PawlCommand;
import io.pawl.core.internal.node.RunningNode;
import io.pawl.core.internal.node.monitor.NodeObserver;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.support.ResourceStack;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.logging.ServerLog;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code dev} command, and the process lifecycle that {@code serve} shares. */
final class NodeCommands {
  private static final Logger LOG = LoggerFactory.getLogger(RunningNode.class);

  private NodeCommands() {}

  /** Selects the format of the server log, and has uncaught exceptions reported there too. */
  static void openLog(boolean isJson) {
    ServerLog.installed()
        .ifPresent(
            log -> {
              log.setJson(isJson);
              Thread.setDefaultUncaughtExceptionHandler(
                  (thread, e) -> LOG.error("Uncaught exception in {}.", thread.getName(), e));
            });
  }

  /** Writes the lines that are still queued, which would be lost when the process exits. */
  static void closeLog() {
    ServerLog.installed().ifPresent(ServerLog::stop);
  }

  /** Blocks until the process is terminated, then closes the node. */
  static void runUntilStopped(AutoCloseable node, Runnable startup) {
    ResourceStack resources = new ResourceStack();
    resources.add(NodeCommands::closeLog);
    resources.add(node);
    Runtime.getRuntime().addShutdownHook(new Thread(resources::close, "pawl-stop"));
    try {
      startup.run();
      new CountDownLatch(1).await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      resources.close();
    }
  }

  /** Exits without running shutdown hooks, because a halted node cannot shut down cleanly. */
  static void halt(Fault reason) {
    try {
      LOG.error("{}", reason.getMessage());
      closeLog();
    } finally {
      Runtime.getRuntime().halt(exitCodeAfterHalt(reason).code());
    }
  }

  /**
   * Service managers do not restart a halted node. A disk error or a shortage of memory is often
   * transient, so each has its own exit code, on which they do.
   */
  private static ExitCode exitCodeAfterHalt(Fault reason) {
    ExitCode own = ExitCode.of(reason.sentinel());
    return own == ExitCode.DISK || own == ExitCode.OUT_OF_MEMORY ? own : ExitCode.HALTED;
  }

  @Command(
      description = {
        "Run a temporary single-node cluster for development.",
        "It listens on loopback only, without TLS. All data is deleted when it exits."
      },
      footer = "pawl dev --port 8200")
  static final class Dev extends PawlCommand {
    @Option(
        names = "--port",
        paramLabel = "PORT",
        description = "Port of the client API. Default: 8200.")
    private int port = 8200;

    private record Ready(String addr, String token) {
      @Override
      public String toString() {
        return """
        The development node is ready. All data is deleted when it exits. In another terminal:
          export PAWL_ADDR=%s
          printf %%s s3cret | curl -T - %s/v1/values/app/db/password
        For Vault clients:
          export VAULT_ADDR=%s VAULT_TOKEN=%s
        Web console: %s/ui/\
        """
            .formatted(addr, addr, addr, token, addr);
      }
    }

    @Override
    protected Stream<Ready> run(Console console) throws IOException {
      openLog(isJson());
      DevNode node = new DevNode(port);
      runUntilStopped(
          node,
          () -> {
            node.start(NodeCommands::halt);
            try (PawlClient pawl = PawlClient.connect(node.url())) {
              String token = InitCommand.createOperatorToken(pawl).token();
              // SecretStorePlugin.configureJvm has hidden the observer's warnings for the start.
              ServerLog.resetLevel(NodeObserver.class);
              print(console, new Ready(node.url(), token));
            }
          });
      return Stream.empty();
    }
  }
}

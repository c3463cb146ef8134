// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.docs;

import io.pawl.app.cli.Shell;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.ports.testkit.Deadline;
import java.io.Closeable;
import java.util.Map;

/** A Vault server in development mode, for the guides that need one. */
public final class DevelopmentVault implements Closeable {
  private final String address = "127.0.0.1:" + PortRange.OF_THIS_JVM.next();
  private final Shell.Job server;

  /** Starts the {@code vault} on the PATH, and waits until it serves. */
  public DevelopmentVault(Shell shell) {
    Shell.Job job =
        shell.start("vault server -dev -dev-root-token-id=root -dev-listen-address=" + address);
    try {
      Deadline.await(job::output, () -> job.output().contains("Root Token:"));
    } catch (AssertionError e) {
      job.close();
      throw e;
    }
    server = job;
  }

  /** The variables that point Vault's CLI at this server. */
  public Map<String, String> environment() {
    return Map.of("VAULT_ADDR", "http://" + address, "VAULT_TOKEN", "root");
  }

  @Override
  public void close() {
    server.close();
  }
}

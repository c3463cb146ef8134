// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.migrate;

import io.pawl.app.cli.command.CliError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.operator.OperatorError;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.client.VaultApiClient.Data;
import io.pawl.secrets.plugin.cli.migrate.Finding.Status;
import java.util.Optional;
import java.util.function.Consumer;

/** One pass over what Vault holds. It decides whether a difference is written or only reported. */
public record Pass(
    VaultApiClient vault, VaultApiClient pawl, Mode mode, Consumer<Finding> findings) {
  /** What a pass may change in Pawl. No pass changes Vault. */
  public enum Mode {
    COMPARE,
    COPY_MISSING,
    OVERWRITE
  }

  /** Compares something that has no versions. */
  static <T> Status compare(Optional<T> copy, T original) {
    return copy.map(it -> it.equals(original) ? Status.IDENTICAL : Status.DIFFERENT)
        .orElse(Status.MISSING);
  }

  /** Reads a path that Vault has listed. If it is gone, the enclosing attempt fails. */
  Data readListed(String path) {
    return vault
        .read(path)
        .orElseThrow(
            () -> CoreError.INPUT_MALFORMED.fault("Vault lists it, but does not return it."));
  }

  /** Runs {@code copy} if the status and the mode call for it, and reports the outcome. */
  void reconcile(String path, Status status, Runnable copy) {
    if ((status == Status.MISSING && mode != Mode.COMPARE)
        || (status == Status.DIFFERENT && mode == Mode.OVERWRITE)) {
      copy.run();
      report(Status.COPIED, path, "");
    } else {
      report(status, path, status == Status.DIFFERENT ? "--overwrite would replace it." : "");
    }
  }

  /** Reports a refusal instead of throwing it, so that one path does not hold up the others. */
  void attempt(String path, Runnable step) {
    try {
      step.run();
    } catch (Fault e) {
      if (!isRefusal(e)) {
        throw e;
      }
      report(Status.FAILED, path, e.detail().isEmpty() ? e.sentinel().description() : e.detail());
    }
  }

  /**
   * Whether a fault concerns only one path. A failed TLS handshake or an unexpected response, as
   * from a sealed Vault, affects all paths.
   */
  private static boolean isRefusal(Fault fault) {
    Sentinel error = fault.sentinel();
    return error.kind().retry() == Kind.Retry.NEVER
        && !error.isAnyOf(
            RequestError.REQUEST_MALFORMED,
            RequestError.TLS_REQUIRED,
            OperatorError.TLS_FAILED,
            CliError.OUTPUT_FAILED);
  }

  void report(Status status, String path, String detail) {
    findings.accept(new Finding(status, path, detail));
  }
}

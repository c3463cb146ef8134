// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline.report;

import static java.util.Objects.requireNonNull;

import io.pawl.app.cli.command.CliError;
import io.pawl.app.cli.command.ExitCode;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.Sentinels;
import java.util.List;

/// A defect found in the scanned files, or an error that prevented reading them completely.
///
/// @param sentinel the error's name, because this record is also the JSON that `--json` prints
public record ScanProblem(String sentinel, String detail) {

  public static ScanProblem of(Sentinel error, String detail) {
    return new ScanProblem(error.name(), detail);
  }

  /// Returns the highest exit code among the problems, or 0 if there are none.
  public static int exitCode(List<ScanProblem> problems) {
    return problems.stream()
        .mapToInt(problem -> ExitCode.of(problem.error()).code())
        .max()
        .orElse(0);
  }

  /// Returns the full error message, including the sentinel's meaning and remedy.
  @Override
  public String toString() {
    return requireNonNull(new Fault(error(), detail).getMessage());
  }

  /// [Sentinels] lists only the library's errors. Any other is the command's own.
  private Sentinel error() {
    return Sentinels.named(sentinel).orElseGet(() -> CliError.valueOf(sentinel));
  }
}

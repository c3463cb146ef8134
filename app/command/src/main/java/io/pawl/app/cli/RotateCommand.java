// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli;

import static java.util.Objects.requireNonNull;

import io.pawl.app.cli.command.ClusterCommand;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.TimeArguments;
import io.pawl.app.client.OperatorClient;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.domain.key.Purpose;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pawl rotate`, which either rotates one key now, or sets the schedule for both.
@Command(
    description = {
      "Generate a new data encryption key and make it the active key, now or on a schedule.",
      "The old key stays in `pawl keys list` until it is retired. With --purpose,"
          + " every run generates another key."
    },
    footer = "pawl rotate --purpose storage")
final class RotateCommand extends ClusterCommand {
  @Option(
      names = "--purpose",
      paramLabel = "storage|raft",
      description = "Key to rotate now: storage for stores and backups, raft for the log.")
  private @Nullable Purpose purpose;

  @Option(
      names = "--every",
      paramLabel = "DURATION|off",
      description = "Rotate both keys whenever they reach this age, such as 30d. At least 1h.")
  private @Nullable String every;

  /// The result of a rotation. Its components are the fields that `--json` prints, on which scripts
  /// depend.
  ///
  /// @param outcome always `accepted`, because a refusal is reported as an error
  /// @param keys the one new key
  private record Rotated(String outcome, long revision, List<NewKey> keys) {
    @Override
    public String toString() {
      return "rotated: new key %s, revision %s".formatted(keys.getFirst().id(), revision);
    }
  }

  private record NewKey(long id, Purpose purpose) {}

  @Override
  protected void checkUsage() {
    if ((purpose == null) == (every == null)) {
      throw usageError("Pass either --purpose or --every.");
    }
  }

  @Override
  protected List<? extends Record> run(OperatorClient operator, Console console) {
    return List.of(
        purpose != null ? rotate(operator, purpose) : schedule(operator, requireNonNull(every)));
  }

  private static Rotated rotate(OperatorClient operator, Purpose purpose) {
    KeyApi.RotateResponse rotated = operator.rotateKey(purpose);
    return new Rotated("accepted", rotated.revision(), List.of(new NewKey(rotated.key(), purpose)));
  }

  private RotationSchedule schedule(OperatorClient operator, String text) {
    Duration period =
        text.equals("off") ? Duration.ZERO : parseArgument(() -> TimeArguments.parseDuration(text));
    operator.scheduleRotation(period);
    return new RotationSchedule(period.toSeconds());
  }
}

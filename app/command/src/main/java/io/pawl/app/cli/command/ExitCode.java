// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.command;

import com.google.common.collect.ImmutableSet;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.KekError;
import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.fault.StoreError;
import java.util.stream.Stream;

/// The exit codes of commands, each with the errors that cause it. Scripts depend on both.
public enum ExitCode {
  OK(0),
  USAGE(2, RequestError.FILE_UNREADABLE),

  /// The code of a JVM that runs with `-XX:+ExitOnOutOfMemoryError`.
  OUT_OF_MEMORY(3, CoreError.OUT_OF_MEMORY),

  NO_QUORUM(
      10,
      LogError.NO_LEADER,
      CliError.CLUSTER_UNREACHABLE,
      ClusterError.NOT_INITIALIZED,
      ClusterError.NODE_NOT_READY,
      LogError.MEMBERS_CHANGING,
      LogError.MEMBERS_MISSING,
      ClusterError.MEMBER_SUSPENDED),

  /// The default for an error that no other code lists.
  REFUSED(11),

  /// The key encryption key is missing, wrong or unavailable.
  KEK(12, KekError.values()),

  /// A process could not register as a writer, and so cannot encrypt.
  REGISTRATION_REFUSED(
      13,
      CoreError.SLOT_TAKEN,
      CoreError.WRITER_CLONED,
      CoreError.EPOCH_ROLLBACK,
      CoreError.EPOCH_EXHAUSTED,
      CoreError.KEY_UNKNOWN,
      CoreError.WRITE_COUNT_EXHAUSTED),

  /// Also the default for an error of kind [Kind#CORRUPT].
  INTEGRITY(
      14,
      RequestError.REQUEST_MALFORMED,
      CoreError.INPUT_MALFORMED,
      StoreError.STORE_CORRUPTED,
      CoreError.STORED_VALUE_MALFORMED),

  /// The command may or may not have taken effect.
  UNKNOWN_OUTCOME(
      15, CoreError.OUTCOME_UNKNOWN, CoreError.REQUEST_FORGOTTEN, CliError.OUTPUT_FAILED),

  /// The node has halted, and a restart alone does not help.
  HALTED(16, ClusterError.HISTORY_DIVERGED, LogError.MEMBER_REMOVED, ClusterError.MEMBER_LOST_DATA),

  /// An I/O error, such as a full disk. Unlike after [#HALTED], a later start may succeed.
  DISK(17, LogError.LOG_FAILED, StoreError.STORE_UNAVAILABLE),

  BUG(70, CoreError.INTERNAL_ERROR, StoreError.STORE_CLOSED),

  /// The code that a shell reports for a process killed by SIGPIPE: 128 plus the signal number.
  CLOSED_PIPE(141);

  private final int code;
  private final ImmutableSet<Sentinel> causes;

  ExitCode(int code, Sentinel... causes) {
    this.code = code;
    this.causes = ImmutableSet.copyOf(causes);
  }

  public static ExitCode of(Sentinel error) {
    return Stream.of(values())
        .filter(exit -> exit.causes.contains(error))
        .findFirst()
        .orElse(error.kind() == Kind.CORRUPT ? INTEGRITY : REFUSED);
  }

  public int code() {
    return code;
  }
}

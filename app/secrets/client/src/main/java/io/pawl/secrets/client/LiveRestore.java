// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.protocol.Api;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Kind;
import io.pawl.operator.BackupTransfer;
import io.pawl.operator.Call;
import io.pawl.operator.HttpTransport;
import io.pawl.operator.OperatorWording;
import io.pawl.operator.TransferListener;
import io.pawl.secrets.api.ClusterApi;
import io.pawl.secrets.api.ClusterApi.RestoreStatus;
import io.pawl.secrets.api.Problems;
import io.pawl.secrets.api.error.AdminError;
import io.pawl.secrets.client.ClusterAdmin.RestoreOption;
import io.pawl.secrets.client.RestoreListener.Step;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Takes a running cluster through the steps of a restore (ADR 0090). */
record LiveRestore(HttpTransport transport, Set<RestoreOption> options, RestoreListener listener) {
  private static final String RESTORES = "/v1/cluster/restores";

  /** Well below the time after which the leader abandons a restore that makes no progress. */
  private static final long KEEP_ALIVE_SECONDS = 5;

  void run(Path backup, Path undo) throws IOException {
    boolean keepTokens = options.contains(RestoreOption.KEEP_TOKENS);
    long length = Files.size(backup);
    String restore = RESTORES + "/" + begin(new ClusterApi.RestoreRequest(length, keepTokens));
    try {
      new BackupTransfer(transport).upload(backup, restore, listenerOf(Step.UPLOADING));
      saveFrozen(restore, undo);
      commit(restore);
    } catch (IOException | RuntimeException e) {
      abandon(restore);
      if (e instanceof Fault fault) {
        throw nothingRestored(fault);
      }
      throw e;
    }
    transport.awaitBulk(
        () -> isFinished(restore, length),
        "If the restore was committed, it finishes by itself. See `pawl members list`.");
  }

  private TransferListener listenerOf(Step step) {
    return (bytes, totalBytes) -> listener.onProgress(step, bytes, totalBytes);
  }

  /** Retries while an earlier restore is ending. */
  private long begin(ClusterApi.RestoreRequest request) {
    Call call = Call.of("POST", RESTORES, request);
    try {
      HttpResponse<byte[]> response =
          transport.repeatWhile(
              () -> transport.sendWithoutFailover(call), it -> it.statusCode() == 503);
      return Problems.bodyOrThrow(Api.WriteResponse.class, response).revision();
    } catch (Fault e) {
      throw nothingRestored(e);
    }
  }

  /**
   * Freezes writes, and downloads a backup. The freeze is renewed through the member that writes
   * the backup, so it ends if either that member or this client fails.
   */
  private void saveFrozen(String restore, Path undo) throws IOException {
    step(restore, "freeze");
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    try {
      var unused =
          timer.scheduleWithFixedDelay(
              () -> renewFreeze(restore), KEEP_ALIVE_SECONDS, KEEP_ALIVE_SECONDS, TimeUnit.SECONDS);
      listener.onProgress(Step.SAVING, 0, 0);
      var unusedBackup = new BackupTransfer(transport).download(undo, listenerOf(Step.SAVING));
    } finally {
      timer.shutdownNow();
    }
  }

  private void renewFreeze(String restore) {
    try {
      step(restore, "freeze");
    } catch (Fault e) {
      // The next attempt may succeed. If the freeze has ended, the commit is refused.
    }
  }

  /** Throws only if the restore is certainly not committed. */
  private void commit(String restore) {
    try {
      step(restore, "commit");
    } catch (Fault e) {
      // The response may have been lost. Only a restore that is not committed can be abandoned.
      if (e.sentinel() == AdminError.RESTORE_INTERRUPTED || abandon(restore)) {
        throw e;
      }
    }
  }

  private void step(String restore, String step) {
    boolean destroyKeys = options.contains(RestoreOption.DESTROY_KEYS);
    String target = "%s?step=%s&destroy_keys=%s".formatted(restore, step, destroyKeys);
    var unused = transport.readWithoutFailover(Api.WriteResponse.class, Call.of("POST", target));
  }

  /** Tries to end a restore at once, through any member, rather than leave that to the leader. */
  @CanIgnoreReturnValue
  private boolean abandon(String restore) {
    try {
      transport.write(Call.of("DELETE", restore));
      return true;
    } catch (Fault e) {
      return false;
    }
  }

  private boolean isFinished(String restore, long length) {
    RestoreStatus status;
    try {
      status = transport.read(RestoreStatus.class, Call.get(restore));
    } catch (Fault e) {
      if (e.sentinel().kind().retry() == Kind.Retry.NEVER) {
        throw CoreError.OUTCOME_UNKNOWN.fault(
            e, "The progress of the restore is not visible. %s", e.detail());
      }
      return false;
    }
    return switch (status.outcome()) {
      case UNDECIDED -> false;
      case COMMITTED -> {
        long loaded = length * status.loaded() / Math.max(1, status.staged());
        listener.onProgress(Step.LOADING, loaded, length);
        yield false;
      }
      case FINISHED -> {
        listener.onProgress(Step.LOADING, length, length);
        yield true;
      }
      case ABANDONED ->
          throw AdminError.RESTORE_INTERRUPTED.fault("Nothing was restored. The commit failed.");
      case SUPERSEDED -> throw CoreError.OUTCOME_UNKNOWN.fault("Another restore has followed.");
    };
  }

  /** Before the commit, a request whose outcome is unknown cannot have changed the data. */
  private static Fault nothingRestored(Fault cause) {
    boolean isUnknown = cause.sentinel() == CoreError.OUTCOME_UNKNOWN;
    return OperatorWording.INSTANCE.applyTo(
        new Fault(
            isUnknown ? AdminError.RESTORE_INTERRUPTED : cause.sentinel(),
            "Nothing was restored. " + cause.detail(),
            cause));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.access;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Extension;
import io.pawl.domain.machine.Extension.Guard;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.restore.RestoreSlice;
import io.pawl.secrets.server.state.restore.RestoreTable;
import java.util.Optional;

/** Makes the core check each request's authorization again, and respect a restore in progress. */
public final class SecretStoreExtension implements Slice, Extension {

  @Override
  public void declare(Schema schema) {}

  /**
   * A request that is no longer authorized must not learn the result of an earlier attempt, whereas
   * one that a restore holds back must.
   */
  @Override
  public Optional<Result> intercept(State state, RequestId id, Command command, Guard guard) {
    if (guard instanceof AccessGuard access && !access.holdsIn(state)) {
      return Optional.of(new Result.Refused(CoreError.AUTHORIZATION_STALE, ""));
    }
    return RestoreSlice.refusalDuringRestore(state, command)
        .map(refusal -> StateMachine.earlierResult(state, id).orElseGet(refusal::toResult));
  }

  @Override
  public Guard readGuard(int kind, ByteReader in, Slices slices) {
    in.require(kind == AccessGuard.KIND, "Unknown guard %02x.", kind);
    return AccessGuard.read(in, slices);
  }

  @Override
  public boolean pausesJobs(State state) {
    return RestoreTable.current(state).isPresent();
  }

  @Override
  public Optional<Fault> outage(State state) {
    return RestoreTable.outage(state);
  }

  @Override
  public boolean belongsInBackup(Bytes key, Bytes row) {
    return RestoreTable.belongsInBackup(key, row);
  }
}

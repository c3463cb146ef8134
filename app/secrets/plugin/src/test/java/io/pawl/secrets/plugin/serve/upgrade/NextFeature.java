// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.upgrade;

import io.pawl.core.internal.protocol.Api;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.spi.Host;
import io.pawl.secrets.server.state.Rules;
import io.pawl.secrets.server.state.policy.Permission;

/** The feature that only the {@link NextRelease} has. */
public final class NextFeature implements Feature, Slice {
  private static final int OPCODE = 0xf0;

  private record Next() implements Command {
    @Override
    public StoredResult decide(CommandTransaction tx) {
      Rules.changed(tx);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(OPCODE);
    }

    @Override
    public ClusterVersion since() {
      return new ClusterVersion(7);
    }
  }

  @Override
  public Slice slice() {
    return this;
  }

  @Override
  public void install(Host host) {
    Operation<Result.Done> next =
        Operation.write(
            "cluster.next",
            Permission.OPERATOR,
            context -> context.propose(new Next()).thenApply(Result::orThrow));
    host.nativeRoutes()
        .post(
            NextRelease.ROUTE,
            call -> next.map(done -> Response.json(new Api.WriteResponse(done.revision()))));
  }

  @Override
  public void declare(Schema schema) {
    schema.command(OPCODE, in -> new Next());
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.pipeline.Account;
import io.pawl.secrets.server.pipeline.MemoryBudget;
import io.pawl.secrets.server.pipeline.MountLookups;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lets the tests of other modules observe what routes do with a request. */
public final class RouteProbes {
  private RouteProbes() {}

  /** Returns the same routes, which also report each fault that they respond with. */
  public static Routes reportingErrors(Routes api, Supplier<State> state, Consumer<Fault> errors) {
    Routes reporting =
        new Routes(
            api::claims,
            (call, fault) -> {
              errors.accept(fault);
              return api.error(call, fault);
            });
    reporting.otherwise(call -> api.operation(call, MountLookups.in(state.get())));
    return reporting;
  }

  /** Lets a route parse a request, without running the operation that it selects. */
  public static void parse(
      Routes routes,
      State state,
      String method,
      QueryStringDecoder target,
      HttpHeaders headers,
      String body) {
    Call call =
        new Call(
            method,
            target,
            headers,
            Bytes.utf8(body),
            new MemoryBudget(Long.MAX_VALUE).open(Account.anonymous("")),
            new Call.Match(Optional.empty(), ""));
    var unused = routes.operation(call, MountLookups.in(state));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.pipeline.Account;
import io.pawl.secrets.server.pipeline.MemoryBudget;
import io.pawl.secrets.server.pipeline.MemoryBudget.Lease;
import io.pawl.secrets.server.pipeline.MountLookups;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.TestState;
import io.pawl.secrets.server.state.policy.Permission;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class RoutesTest {
  @Test
  void a_route_that_would_write_for_a_get_is_a_bug() {
    Routes routes = new Routes(call -> true, (call, fault) -> Response.problem(fault));
    routes.get(
        "/",
        call ->
            Operation.write("write", Permission.OPERATOR, context -> new CompletableFuture<>()));

    Lease lease = new MemoryBudget(0).open(Account.anonymous(""));

    assertThatThrownBy(
            () ->
                routes.operation(
                    new Call("GET", "/", new DefaultHttpHeaders(), Bytes.EMPTY, lease),
                    MountLookups.in(new TestState().view())))
        .isInstanceOf(IllegalStateException.class);
  }
}

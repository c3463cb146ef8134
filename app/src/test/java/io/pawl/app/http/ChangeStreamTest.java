// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pawl.app.http.Caller.Identity;
import io.pawl.app.replica.StoreApplier;
import io.pawl.domain.Command.ChangeAccess;
import io.pawl.domain.Command.Write;
import io.pawl.domain.LogPosition;
import io.pawl.domain.Proposal;
import io.pawl.domain.RequestId;
import io.pawl.domain.Retries;
import io.pawl.domain.Tables;
import io.pawl.domain.access.AccessChange;
import io.pawl.domain.access.AccessChange.Create;
import io.pawl.domain.access.AccessChange.Revoke;
import io.pawl.domain.access.Token;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.value.ValueChange.Delete;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.contract.InMemoryStore;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ChangeStreamTest {

  @Test
  void a_client_that_reads_too_slowly_is_told_instead_of_missing_changes() {
    InMemoryStore store = new InMemoryStore();
    StoreApplier applier = new StoreApplier(new ClusterId(1, 2), store);
    Write refused = new Write(0, List.of(new Delete(new ValueName("none"), Condition.NONE, false)));
    List<Proposal> requests =
        LongStream.rangeClosed(1, Retries.CHANGES_KEPT + 1)
            .mapToObj(i -> new Proposal(new RequestId(0, 0, i), refused))
            .toList();
    applier.apply(new LogPosition(1, 1), requests);

    assertThat(ChangeStream.next(new Tables(store), 1).changes()).isEmpty();
    assertThat(
            catchThrowableOfType(Fault.class, () -> ChangeStream.next(new Tables(store), 0))
                .sentinel())
        .isEqualTo(Sentinel.CHANGES_FORGOTTEN);
  }

  @Test
  void a_client_gets_no_changes_if_its_token_is_revoked_while_they_are_read() {
    InMemoryStore store = new InMemoryStore();
    StoreApplier applier = new StoreApplier(new ClusterId(1, 2), store);
    Bytes digest = Bytes.owning(new byte[Token.DIGEST_LENGTH]);
    apply(applier, 1, new Create(new Token(digest, "bob", false, 0, 0), List.of()));
    Caller bob = new Caller(Identity.UNKNOWN, digest, () -> new Tables(store));
    assertThat(ChangeStream.next(bob, () -> new Tables(store), 0).newest()).isEqualTo(1);

    Supplier<Tables> changing =
        () -> {
          apply(applier, 2, new Revoke(digest));
          return new Tables(store);
        };

    assertThat(catchThrowableOfType(Fault.class, () -> ChangeStream.next(bob, changing, 1)))
        .hasMessageContaining("TOKEN_UNKNOWN");
  }

  private static void apply(StoreApplier applier, long index, AccessChange change) {
    Proposal request = new Proposal(new RequestId(0, 0, index), new ChangeAccess(change));
    applier.apply(new LogPosition(1, index), List.of(request));
  }

  @Test
  void a_stream_that_the_stopping_node_has_closed_does_not_halt_it() {
    StoreApplier applier = new StoreApplier(new ClusterId(1, 2), new InMemoryStore());
    applier.watch(
        () -> {
          throw new RejectedExecutionException("The event loop has ended.");
        });

    assertThat(applier.apply(new LogPosition(1, 1), List.of())).isEmpty();
  }
}

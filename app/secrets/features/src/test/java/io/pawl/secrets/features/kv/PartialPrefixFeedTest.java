// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv;

import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.kv.ValueFixtures.path;
import static io.pawl.secrets.features.kv.ValueFixtures.prefix;
import static io.pawl.secrets.server.InMemoryMember.certificate;
import static io.pawl.secrets.server.InMemoryMember.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.features.kv.service.ChangeFeed;
import io.pawl.secrets.features.kv.service.Edit;
import io.pawl.secrets.features.kv.service.ValueReads;
import io.pawl.secrets.features.kv.service.ValueWrites;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Rule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A change stream whose prefix ends in a directory that its caller may not list. */
final class PartialPrefixFeedTest {
  private final ScriptedFollower follower = new ScriptedFollower(List.of(KV));
  private final ValueReads reads = follower.member.server.require(ValueReads.class);
  private final ValueWrites writes = follower.member.server.require(ValueWrites.class);

  @Test
  void not_even_a_heartbeat_reveals_a_name_that_completes_the_prefix() {
    follower.commitElsewhere(
        AccessFixtures.ownPolicy(
            "bob",
            List.of(
                Rule.of("secret/*", Capability.READ, Capability.LIST),
                Rule.of("secret/metadata/tenants/", Capability.DENY))));
    put("tenants/key-acme/db");
    ChangeFeed feed =
        resultOf(
            follower.run(certificate("bob"), reads.watch(prefix("tenants/key"), Optional.of(0L))));

    CompletableFuture<ChangeFeed.Batch> next = feed.next();
    follower.await(follower.time.after(Duration.ofMillis(100)));
    put("tenants/key-acme/db");
    follower.await(follower.time.after(Duration.ofMillis(100)));
    assertThat(next).isNotDone();

    put("tenants/key", "tenants/key/db", "tenants/key2");
    assertThat(follower.await(next).events())
        .extracting(event -> event.value().name().value())
        .containsExactly("tenants/key", "tenants/key/db");
  }

  private void put(String... names) {
    follower.succeed(
        writes.transact(
            Stream.of(names)
                .<Edit>map(name -> new Edit.Store(path(name), Condition.NONE, "", Bytes.EMPTY))
                .toList()));
    follower.catchUp();
  }
}

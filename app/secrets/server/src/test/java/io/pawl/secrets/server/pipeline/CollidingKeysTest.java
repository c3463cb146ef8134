// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import static io.pawl.secrets.server.pipeline.Collisions.assertCollisionsAreCheap;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.common.collect.Lists;
import io.pawl.core.internal.replica.store.Caches;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.policy.Acl;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.Principal;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tables and caches must not take quadratic time for colliding keys. */
@Tag("faults")
final class CollidingKeysTest {

  @Test
  void the_paths_in_the_policies_of_a_token() {
    assertCollisionsAreCheap(
        4000,
        paths -> {
          List<Policy> policies =
              Lists.partition(paths, 500).stream().map(CollidingKeysTest::policy).toList();
          return () -> new Acl(policies);
        });
  }

  private static Policy policy(List<String> paths) {
    return Policy.of(
        new PolicyName("app"), Lists.transform(paths, path -> Rule.of(path, Capability.READ)));
  }

  @Test
  void the_accounts_that_share_memory_queues_and_connections() {
    assertCollisionsAreCheap(
        4000,
        names -> {
          List<Account> accounts =
              names.stream().map(name -> Account.of(Principal.client(name, false))).toList();
          return () -> new HashSet<>(accounts);
        });
  }

  @Test
  void the_keys_of_a_cache() {
    assertCollisionsAreCheap(
        4000,
        names ->
            () -> {
              Cache<Bytes, String> cache = Caches.limitedTo(1 << 20, String::length).build();
              names.forEach(name -> cache.put(Bytes.utf8(name), name));
              return names.stream().map(Bytes::utf8).map(cache::getIfPresent).toList();
            });
  }
}

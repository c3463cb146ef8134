// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.pawl.app.features.kv.state.ValueChange;
import io.pawl.app.features.kv.state.ValueName;
import io.pawl.app.features.kv.state.Write;
import io.pawl.app.server.state.policy.Acl;
import io.pawl.app.server.state.policy.Capability;
import io.pawl.app.server.state.policy.Policy;
import io.pawl.app.server.state.policy.PolicyName;
import io.pawl.app.server.state.policy.Principal;
import io.pawl.app.server.state.policy.Rule;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.BoundedCache;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tables and caches must not take quadratic time for colliding keys. */
@Tag("faults")
final class CollidingKeysTest {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  @Test
  void the_names_in_a_transaction() {
    assertCollisionsAreCheap(
        Write.MAX_CHANGES,
        names -> {
          List<ValueChange> changes = names.stream().map(CollidingKeysTest::deletion).toList();
          return () -> new Write(0, changes);
        });
  }

  private static ValueChange deletion(String name) {
    return new ValueChange.Delete(new ValueName(name), ValueChange.Condition.NONE, false);
  }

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
              BoundedCache<String> cache = new BoundedCache<>(1 << 20, String::length);
              names.forEach(name -> cache.put(Bytes.utf8(name), name));
              return names.stream().map(Bytes::utf8).map(cache::get).toList();
            });
  }

  /** Eight times the keys cost about 11 times as much in a search tree, and 64 times in a list. */
  private static void assertCollisionsAreCheap(
      int keys, Function<List<String>, Supplier<?>> workload) {
    Supplier<?> small = workload.apply(Collisions.strings(keys / 8));
    Supplier<?> large = workload.apply(Collisions.strings(keys));
    long anEighth = Long.MAX_VALUE;
    long all = Long.MAX_VALUE;
    // The runs alternate, so that a late JIT compilation cannot speed up only the small ones.
    for (int run = 0; run < 20; run++) {
      anEighth = Math.min(anEighth, cpuNanos(small));
      all = Math.min(all, cpuNanos(large));
    }

    assertThat(all).isLessThan(32 * anEighth);
  }

  private static long cpuNanos(Supplier<?> work) {
    long start = THREADS.getCurrentThreadCpuTime();
    assertThat(work.get()).isNotNull();
    return THREADS.getCurrentThreadCpuTime() - start;
  }
}

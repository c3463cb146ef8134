// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedSet;
import io.pawl.domain.Command;
import io.pawl.domain.LogPosition;
import io.pawl.domain.OrderedBytes;
import io.pawl.domain.Proposal;
import io.pawl.domain.RequestId;
import io.pawl.domain.State;
import io.pawl.domain.StateMachine;
import io.pawl.domain.access.Acl;
import io.pawl.domain.access.Capability;
import io.pawl.domain.access.Identity;
import io.pawl.domain.access.Policy;
import io.pawl.domain.access.PolicyName;
import io.pawl.domain.access.Rule;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.SystemEntropy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class AclCacheTest {
  private static final PolicyName GRANTING = new PolicyName("a");
  private static final PolicyName DENYING = new PolicyName("b");

  private final Map<Bytes, Optional<Bytes>> rows = new HashMap<>();
  private Consumer<Bytes> beforeRead = key -> {};
  private long index;

  private final OrderedBytes store =
      new OrderedBytes() {
        @Override
        public Optional<Bytes> get(Bytes key) {
          beforeRead.accept(key);
          return rows.getOrDefault(key, Optional.empty());
        }

        @Override
        public void scan(Bytes from, BiPredicate<Bytes, Bytes> visitor) {
          throw new AssertionError("Authorizing a request must not scan the store.");
        }
      };

  /** The old grant without the old denial would permit what no version of the policies does. */
  @Test
  void policies_that_change_while_they_are_read_are_not_mixed() {
    put(GRANTING, Rule.of("x", Capability.READ));
    put(DENYING, Rule.of("x", Capability.DENY));
    beforeRead =
        key -> {
          if (key.equals(Bytes.utf8("!policy|" + DENYING))) {
            beforeRead = next -> {};
            put(GRANTING, Rule.of("y", Capability.READ));
            put(DENYING, Rule.of("z", Capability.DENY));
          }
        };

    Identity identity = new Identity("app", ImmutableSortedSet.of(GRANTING, DENYING));
    Acl acl = new AclCache(new SystemEntropy()).get(identity, new State(store)).acl();

    assertThat(acl.permits("x", Capability.READ)).isFalse();
    assertThat(acl.permits("y", Capability.READ)).isTrue();
  }

  @Test
  void an_acl_is_loaded_and_kept_although_another_policy_changes_during_every_read() {
    put(GRANTING, Rule.of("x", Capability.READ));
    beforeRead =
        key -> {
          if (key.equals(Bytes.utf8("!policy|" + GRANTING))) {
            assertThat(index).as("changes").isLessThan(10);
            put(DENYING, Rule.of("y" + index, Capability.DENY));
          }
        };
    Identity identity = new Identity("app", ImmutableSortedSet.of(GRANTING));
    AclCache cache = new AclCache(new SystemEntropy());

    Acl acl = cache.get(identity, new State(store)).acl();

    assertThat(cache.get(identity, new State(store)).acl()).isSameAs(acl);
  }

  private void put(PolicyName name, Rule rule) {
    State state = new State(store);
    Command command = new Command.PutPolicy(Policy.of(name, List.of(rule)));
    Proposal proposal = new Proposal(new RequestId(0, 0, ++index), command);
    StateMachine.apply(state, new LogPosition(1, index), List.of(proposal));
    rows.putAll(state.pendingWrites());
  }
}

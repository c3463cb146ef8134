// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedSet;
import io.pawl.domain.key.KeyRingSlice;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.OrderedBytes;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StateMachine;
import io.pawl.domain.registry.RegistrySlice;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.access.AccessSlice;
import io.pawl.secrets.server.state.policy.Acl;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Memberships;
import io.pawl.secrets.server.state.policy.Person;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.Rule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class AclCacheTest {
  private static final Catalog CATALOG =
      new Catalog(
          List.of(new RegistrySlice(), new KeyRingSlice(), new AccessSlice(), new Groups()));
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
    Acl acl = new AclCache().get(identity, CATALOG.state(store)).acl();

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
    AclCache cache = new AclCache();

    Acl acl = cache.get(identity, CATALOG.state(store)).acl();

    assertThat(cache.get(identity, CATALOG.state(store)).acl()).isSameAs(acl);
  }

  /** The identities differ in one component at a time, and no rule changes between the lookups. */
  @Test
  void an_identity_never_gets_the_acl_of_a_similar_one() {
    put(GRANTING, Rule.of("x", Capability.READ));
    put(PolicyName.ownedBy("dana"), Rule.of("x", Capability.READ));
    State state = CATALOG.state(store);
    AclCache cache = new AclCache();
    SortedSet<PolicyName> none = ImmutableSortedSet.of();
    Person person = new Person("Dana", "role", /* hasOwnRules= */ true, /* mayOperate= */ false);
    List<Identity> readers =
        List.of(
            new Identity("dana", ImmutableSortedSet.of(GRANTING)),
            new Identity("dana", none, inGroup(1, "readers")),
            new Identity("dana", none, Optional.empty(), Optional.of(person)));
    List<Identity> others =
        List.of(
            new Identity("dana", none),
            new Identity("dana", none, inGroup(1, "guests")),
            new Identity("dana", none, inGroup(2, "readers")),
            new Identity("dana", none, Optional.empty(), Optional.of(person.restricted())),
            new Identity("erin", none, Optional.empty(), Optional.of(person)));

    assertThat(readers).allMatch(it -> cache.get(it, state).acl().permits("x", Capability.READ));
    assertThat(others).noneMatch(it -> cache.get(it, state).acl().permits("x", Capability.READ));
  }

  private static Optional<Memberships> inGroup(long mountId, String alias) {
    return Optional.of(new Memberships(mountId, ImmutableSortedSet.of(alias)));
  }

  private void put(PolicyName name, Rule rule) {
    State state = CATALOG.state(store);
    Command command = new PolicyChange.Put(Policy.of(name, List.of(rule)));
    Proposal proposal = new Proposal(new RequestId(0, 0, ++index), command);
    StateMachine machine = new StateMachine(state);
    machine.apply(new LogPosition(1, index), List.of(proposal));
    rows.putAll(machine.pendingWrites());
  }

  /** The readers of login method 1 have the granting policy. */
  private static final class Groups implements Slice, Memberships.Directory {
    @Override
    public void declare(Schema schema) {}

    @Override
    public Optional<Memberships.Grant> grantOf(State state, long mountId, String alias) {
      return mountId == 1 && alias.equals("readers")
          ? Optional.of(new Memberships.Grant(alias, ImmutableSortedSet.of(GRANTING)))
          : Optional.empty();
    }

    @Override
    public Stream<Memberships.GroupSummary> groups(State state) {
      return Stream.empty();
    }

    @Override
    public boolean admitsOperators(State state, long mountId) {
      return false;
    }
  }
}

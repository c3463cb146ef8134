// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.policy;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * The groups that an identity provider named at a login. What they grant is looked up for every
 * request, so a change to a group applies to existing tokens.
 *
 * @param mountId of the login method. Another provider may mean something else by the same name
 * @param aliases the provider's names for the groups
 */
public record Memberships(long mountId, SortedSet<String> aliases) {
  public static final int MAX_GROUPS = 64;

  /** A slice that stores groups. */
  public interface Directory {
    /** All groups. Scans the store. */
    Stream<GroupSummary> groups(State state);

    Optional<Grant> grantOf(State state, long mountId, String alias);

    /** Whether an alias of this login method has selected a group of operators. It reads a rule. */
    boolean admitsOperators(State state, long mountId);
  }

  /** A group, and what its identity provider calls it. */
  public record GroupSummary(String name, Optional<String> alias, SortedSet<PolicyName> policies) {}

  /** The policies that a group gives to its members. */
  public record Grant(String group, SortedSet<PolicyName> policies) {
    Grant withoutRoot() {
      return new Grant(group, Sets.filter(policies, policy -> !policy.equals(PolicyName.ROOT)));
    }
  }

  public Memberships {
    aliases = ImmutableSortedSet.copyOf(aliases);
    // Reject malformed names: two could encode to the same bytes, which no member would decode.
    checkArgument(
        aliases.stream().allMatch(StandardCharsets.UTF_8.newEncoder()::canEncode),
        "The name of a group must be well-formed Unicode.");
    checkArgument(
        aliases.size() <= MAX_GROUPS,
        "A user can be in at most %s groups that have an alias. Ask an operator to merge some.",
        MAX_GROUPS);
  }

  /** Keeps the names that select a group, so that a provider cannot make tokens large. */
  public static Optional<Memberships> among(List<String> claimed, long mountId, State state) {
    List<String> known =
        claimed.stream()
            .filter(alias -> lookUp(state, mountId, alias).findFirst().isPresent())
            .toList();
    return known.isEmpty()
        ? Optional.empty()
        : Optional.of(new Memberships(mountId, ImmutableSortedSet.copyOf(known)));
  }

  /** Whether a login method can make people operators, so that only operators may change it. */
  public static boolean admitsOperators(State state, long mountId) {
    return state.slices().implementing(Directory.class).stream()
        .anyMatch(slice -> slice.admitsOperators(state, mountId));
  }

  /** The groups of every slice. Scans the store. */
  public static Stream<GroupSummary> groupsIn(State state) {
    return state.slices().implementing(Directory.class).stream()
        .flatMap(slice -> slice.groups(state));
  }

  public boolean grantRootIn(State state) {
    return grantsIn(state).stream().anyMatch(grant -> grant.policies().contains(PolicyName.ROOT));
  }

  List<Grant> grantsIn(State state) {
    return aliases.stream().flatMap(alias -> lookUp(state, mountId, alias)).toList();
  }

  private static Stream<Grant> lookUp(State state, long mountId, String alias) {
    return state.slices().implementing(Directory.class).stream()
        .flatMap(slice -> slice.grantOf(state, mountId, alias).stream());
  }

  public ByteWriter writeTo(ByteWriter out) {
    return out.u64(mountId).stringList(List.copyOf(aliases));
  }

  public static Memberships read(ByteReader in) {
    long mountId = in.u64("mount_id");
    List<String> aliases = in.stringList("aliases");
    in.require(
        Comparators.isInStrictOrder(aliases, Comparator.naturalOrder()),
        "The aliases are not in ascending order.");
    return new Memberships(mountId, ImmutableSortedSet.copyOf(aliases));
  }
}

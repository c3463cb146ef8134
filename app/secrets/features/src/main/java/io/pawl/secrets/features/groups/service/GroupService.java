// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups.service;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.State;
import io.pawl.ports.system.Entropy;
import io.pawl.secrets.features.groups.state.Group;
import io.pawl.secrets.features.groups.state.GroupChange;
import io.pawl.secrets.features.groups.state.GroupTable;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.Listings;
import io.pawl.secrets.server.service.access.Warnings;
import io.pawl.secrets.server.service.access.Warnings.Warned;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.PolicyName;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;

/**
 * Manages groups. A write reads, edits and proposes. No concurrent change is lost, because it would
 * invalidate the proposal's guard.
 */
public record GroupService(Entropy entropy) {

  /** A group, and the login method of its alias. */
  public record Found(Group group, Optional<Mount> method) {
    private static Found of(Group group, Context context) {
      return new Found(group, group.alias().flatMap(alias -> alias.mount(context.state())));
    }
  }

  /**
   * The fields that a request sets. The others keep their values.
   *
   * @param isExternal whether the request says so. In Vault, a new group is otherwise internal
   */
  public record Edit(
      boolean isExternal,
      Optional<String> name,
      Optional<Set<PolicyName>> policies,
      Optional<SortedMap<String, String>> metadata) {
    private List<String> warnings(State state) {
      return new Warnings().ifUnknown(policies.orElse(Set.of()), state).toList();
    }

    private Group applyTo(Group current) {
      return new Group(
          current.id(),
          name.orElse(current.name()),
          ImmutableSortedSet.copyOf(policies.orElse(current.policies())),
          metadata.orElse(current.metadata()),
          current.alias());
    }
  }

  public Operation<Found> get(GroupRef ref) {
    return Operation.read(
            "group.get",
            Permission.on(ref.path(), Capability.READ),
            context -> completedFuture(Found.of(ref.existing(context.state()), context)))
        .withResources(ref.path());
  }

  /** Like {@link #get}, with one permission for all groups. */
  public Operation<Optional<Found>> lookUp(GroupRef ref) {
    return lookUp(context -> completedFuture(ref.find(context.state()))).withResources(ref.path());
  }

  static Operation<Optional<Found>> lookUp(Operation.Body<Context.Read, Optional<Group>> search) {
    return Operation.read("group.get", Permission.on(GroupRef.LOOKUP, Capability.UPDATE), search)
        .mapInContext((found, context) -> found.map(group -> Found.of(group, context)));
  }

  public Operation<List<String>> list(GroupTable.Selector selector) {
    return Listings.of(
        "group.list",
        GroupRef.directoryOf(selector) + "/",
        state -> GroupTable.list(state, selector));
  }

  /**
   * Updates a group, or creates one with an unknown name. The result is the group if it is new.
   *
   * @param path of the request, which needs {@code update} in either case, as in Vault
   */
  public Operation<Warned<Optional<Group>>> put(String path, GroupRef ref, Edit edit) {
    String newId = generateId();
    return Operation.readModifyWrite(
            "group.put",
            Permission.on(path, Capability.UPDATE),
            context -> {
              Group current =
                  ref.selector() == GroupTable.Selector.NAME
                      ? ref.find(context.state()).orElseGet(() -> create(newId, ref.value(), edit))
                      : ref.existing(context.state());
              Group edited =
                  requireControlOf(edit.applyTo(requireControlOf(current, context)), context);
              // Someone else may have prepared the group, with an alias that admits them.
              checkArgument(
                  current.grantsRoot() || !edited.grantsRoot() || current.alias().isEmpty(),
                  "Only a group without an alias can gain the root policy. Use a new group, and then give it an alias.");
              return completedFuture(new GroupChange.Put(List.of(edited)));
            })
        .mapInContext(
            (decided, context) -> {
              decided.orThrow();
              return decided
                  .command()
                  .map(put -> put.groups().get(0))
                  .or(() -> GroupTable.get(context.state(), GroupTable.Selector.ID, newId))
                  .filter(group -> group.id().equals(newId));
            })
        .mapInContext(
            (created, context) -> new Warned<>(created, edit.warnings(context.unguardedState())))
        .withResources(ref.path());
  }

  private static Group create(String id, String name, Edit edit) {
    checkArgument(edit.isExternal(), "Pawl supports only external groups. Set type to external.");
    return new Group(id, name, ImmutableSortedSet.of(), ImmutableSortedMap.of(), Optional.empty());
  }

  /** Deletes a group with its alias, if it exists. */
  public Operation<Optional<Done>> delete(GroupRef ref) {
    return Operation.removal(
            "group.delete",
            Permission.on(ref.path(), Capability.DELETE),
            context ->
                completedFuture(
                    ref.find(context.unguardedState())
                        .map(
                            group ->
                                new GroupChange.Delete(requireControlOf(group, context).id()))))
        .withResources(ref.path())
        .evenIfAuditFails();
  }

  /** Returns the group, or fails if it grants {@code root} and the caller is not an operator. */
  static Group requireControlOf(Group group, Context.Read context) {
    if (group.grantsRoot() || GroupTable.grantsRoot(context.state(), group.id())) {
      context.require(Permission.OPERATOR);
    }
    return group;
  }

  /** Generates an id. Call it once per request, so that every attempt stores the same one. */
  String generateId() {
    ByteBuffer random = entropy.nextBytes(2 * Long.BYTES);
    return new UUID(random.getLong(0), random.getLong(Long.BYTES)).toString();
  }
}

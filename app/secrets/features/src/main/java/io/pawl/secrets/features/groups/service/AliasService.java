// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.groups.service;

import static com.google.common.base.Preconditions.checkArgument;
import static io.pawl.secrets.features.groups.service.GroupService.requireControlOf;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.domain.machine.Result.Done;
import io.pawl.secrets.features.groups.state.Group;
import io.pawl.secrets.features.groups.state.GroupChange;
import io.pawl.secrets.features.groups.state.GroupTable;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.mount.MountType;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.token.RoleOwner;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Manages the aliases of groups, which decide who their members are. */
public record AliasService(GroupService groups) {

  /** The fields that a request sets. The others keep their values. */
  public record Edit(
      Optional<String> name, Optional<String> mountAccessor, Optional<String> groupId) {}

  /** Gives a group an alias, in place of any that it has. The result is the group. */
  public Operation<Group> create(String name, String mountAccessor, String groupId) {
    String id = groups.generateId();
    GroupRef owner = new GroupRef(GroupTable.Selector.ID, groupId);
    return Operation.readThenWrite(
            "group.alias.put",
            Permission.on(GroupRef.ALIASES, Capability.UPDATE),
            context ->
                loginMethod(mountAccessor, context)
                    .thenApply(method -> new Group.Alias(id, name, method.path(), method.id()))
                    .thenCompose(
                        alias ->
                            assign(
                                alias, Optional.empty(), owner.existing(context.state()), context)))
        .withResources(owner.path(), name);
  }

  /** Changes an alias, or moves it to another group. The result is the group that has it. */
  public Operation<Group> update(GroupRef ref, Edit edit) {
    return Operation.readThenWrite(
            "group.alias.put",
            Permission.on(ref.path(), Capability.UPDATE),
            context -> update(ref, edit, context))
        .withResources(ref.path());
  }

  private static CompletableFuture<Group> update(GroupRef ref, Edit edit, Context.Write context) {
    Group from = ref.existing(context.state());
    Group to =
        new GroupRef(GroupTable.Selector.ID, edit.groupId().orElse(from.id()))
            .existing(context.state());
    Group.Alias old = from.alias().orElseThrow();
    String accessor =
        edit.mountAccessor().or(() -> old.mount(context.state()).map(Mount::accessor)).orElse("");
    return loginMethod(accessor, context)
        .thenApply(
            method ->
                new Group.Alias(
                    old.id(), edit.name().orElse(old.name()), method.path(), method.id()))
        .thenCompose(alias -> assign(alias, Optional.of(from), to, context));
  }

  private static CompletableFuture<Group> assign(
      Group.Alias alias, Optional<Group> from, Group to, Context.Write context) {
    // This lookup guards the proposal, so that a disabled method cannot gain an alias.
    checkArgument(alias.mount(context.state()).isPresent(), "The login method has been disabled.");
    Group owner = requireControlOf(to, context).with(alias);
    checkArgument(
        !owner.grantsRoot() || !RoleOwner.hasDelegate(context.state(), alias.mountId()),
        "Someone who is not an operator has written a role or the configuration of %s, and could use"
            + " that to become one. As an operator, set up another login method for this group.",
        alias.mountPath());
    List<Group> changed =
        from.map(it -> List.of(requireControlOf(it, context).withoutAlias(), owner))
            .orElse(List.of(owner));
    return context.proposeOrFail(new GroupChange.Put(changed)).thenApply(done -> owner);
  }

  private static CompletableFuture<Mount> loginMethod(String accessor, Context context) {
    return findLoginMethod(accessor, context)
        .thenApply(
            found ->
                found.orElseThrow(
                    () ->
                        new IllegalArgumentException(
                            "invalid mount accessor. Use that of a login method, as sys/auth lists it.")));
  }

  private static CompletableFuture<Optional<Mount>> findLoginMethod(
      String accessor, Context context) {
    return context.blocking(
        () ->
            MountTable.all(context.unguardedState()).stream()
                .filter(
                    mount -> mount.type().isLoginMethod() && !mount.type().equals(MountType.TOKEN))
                .filter(mount -> mount.accessor().equals(accessor))
                .findFirst());
  }

  /** Looks up the group that has an alias of a login method. */
  public Operation<Optional<GroupService.Found>> lookUp(String name, String mountAccessor) {
    return GroupService.lookUp(
            context ->
                findLoginMethod(mountAccessor, context)
                    .thenApply(
                        found ->
                            found.flatMap(
                                method ->
                                    GroupTable.claimedAs(context.state(), method.id(), name))))
        .withResources(mountAccessor, name);
  }

  /** Deletes an alias, if it exists. Its group loses all members. */
  public Operation<Optional<Done>> delete(GroupRef ref) {
    return Operation.removal(
            "group.alias.delete",
            Permission.on(ref.path(), Capability.DELETE),
            context ->
                completedFuture(
                    ref.find(context.unguardedState())
                        .flatMap(group -> requireControlOf(group, context).alias())
                        .map(alias -> new GroupChange.DeleteAlias(alias.id()))))
        .withResources(ref.path())
        .evenIfAuditFails();
  }
}

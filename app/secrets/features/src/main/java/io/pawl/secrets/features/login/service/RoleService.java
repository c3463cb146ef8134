// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.service;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.State;
import io.pawl.secrets.api.error.LoginError;
import io.pawl.secrets.features.login.state.LoginChange;
import io.pawl.secrets.features.login.state.LoginTable;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.features.login.state.TokenSettings;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.Listings;
import io.pawl.secrets.server.service.access.Warnings;
import io.pawl.secrets.server.service.access.Warnings.Warned;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.token.Lifetime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Manages the roles of every login method. A write reads, edits and proposes. No concurrent change
 * is lost, because it would invalidate the proposal's guard.
 */
public final class RoleService {
  private static final String ROLES = "role/";

  private RoleService() {}

  public static Operation<Role> get(Mount mount, RoleName name) {
    return Operation.read(
            "role.get",
            Permission.on(path(mount, name), Capability.READ),
            context -> completedFuture(existing(mount, name, context.state())))
        .withResources(path(mount, name));
  }

  /** Lists the names of a mount's roles. */
  public static Operation<List<String>> list(Mount mount) {
    return Listings.of(
            "role.list", mount.path() + ROLES, state -> LoginTable.roleNames(state, mount.id()))
        .withResources(mount.path());
  }

  /**
   * Creates or updates a role.
   *
   * @param edit derives the role from the current one, if any. It may run more than once
   * @param check fails if the edited role conflicts with the rest of the state
   * @return the role as written; for a retry, the current one, unless it has been deleted
   */
  public static Operation<Warned<Optional<Role>>> put(
      Mount mount,
      RoleName name,
      Function<Optional<Role>, Role> edit,
      BiFunction<Role, Context, CompletableFuture<?>> check) {
    String path = path(mount, name);
    return Operation.readModifyWrite(
            "role.put",
            Permission.on(path, Capability.CREATE, Capability.UPDATE),
            context -> {
              context.requireControlOf(mount);
              Optional<Role> current = LoginTable.role(context.state(), mount.id(), name);
              context.require(
                  Permission.on(path, current.isPresent() ? Capability.UPDATE : Capability.CREATE));
              Role role = edit.apply(current);
              if (role.tokens().policies().stream().anyMatch(PolicyName::isOwnedByPrincipal)) {
                context.require(Permission.OPERATOR);
              }
              return check
                  .apply(role, context)
                  .thenApply(
                      checked -> new LoginChange.PutRole(mount.id(), role, isByDelegate(context)));
            })
        .mapInContext(
            (decided, context) -> {
              decided.orThrow();
              return decided
                  .command()
                  .map(LoginChange.PutRole::role)
                  .or(() -> LoginTable.role(context.state(), mount.id(), name));
            })
        .mapInContext(
            (role, context) ->
                new Warned<>(
                    role, role.map(it -> warnings(it.tokens(), mount, context)).orElse(List.of())))
        .withResources(path);
  }

  /** Whether a write marks its method as {@linkplain LoginTable#isDelegated delegated}. */
  static boolean isByDelegate(Context.Read context) {
    return !context.permits(Permission.OPERATOR);
  }

  private static List<String> warnings(TokenSettings tokens, Mount mount, Context context) {
    Mount.Settings limits = context.lookUpMount(mount).settings();
    return new Warnings()
        .ifCapped(tokens.ttl(), tokens.period(), tokens.lifetime(limits))
        .ifCapped("token_max_ttl", tokens.maxTtl(), Lifetime.maxTtlOf(limits))
        .ifUnknown(tokens.policies(), context.unguardedState())
        .toList();
  }

  /** Deletes a role, if it exists. */
  public static Operation<Optional<Done>> delete(Mount mount, RoleName name) {
    return Operation.removal(
            "role.delete",
            Permission.on(path(mount, name), Capability.DELETE),
            context -> {
              context.requireControlOf(mount);
              return completedFuture(
                  LoginTable.role(context.unguardedState(), mount.id(), name)
                      .map(role -> new LoginChange.DeleteRole(mount.id(), name)));
            })
        .withResources(path(mount, name))
        .evenIfAuditFails();
  }

  /** The path of a role in policies. */
  public static String path(Mount mount, RoleName name) {
    return mount.path() + ROLES + name;
  }

  public static Role existing(Mount mount, RoleName name, State state) {
    return LoginTable.role(state, mount.id(), name)
        .orElseThrow(() -> LoginError.ROLE_UNKNOWN.fault("%s has no role %s.", mount.path(), name));
  }
}

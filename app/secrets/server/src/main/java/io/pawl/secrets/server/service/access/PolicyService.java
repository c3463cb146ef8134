// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Maps;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.State;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.ShellWords;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.Listings;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyChange;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.policy.PolicyTable;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Reads and changes ACL policies. A change applies to existing tokens, on every member at once. */
public final class PolicyService {
  /** Vault's two paths for policies. Each needs its own permissions. */
  public enum Endpoint {
    CURRENT("sys/policies/acl/"),
    LEGACY("sys/policy/");

    private final String path;

    Endpoint(String path) {
      this.path = path;
    }

    public String path() {
      return path;
    }
  }

  /** The source of a policy. That of {@code root} is empty. */
  public Operation<String> get(Endpoint endpoint, PolicyName name) {
    return Operation.read(
            "policy.get",
            Permission.on(endpoint.path + name, Capability.READ),
            context ->
                completedFuture(name.equals(PolicyName.ROOT) ? "" : source(name, context.state())))
        .withResources(name.value());
  }

  private static String source(PolicyName name, State state) {
    return PolicyTable.get(state, name)
        .orElseThrow(() -> AccessError.POLICY_UNKNOWN.fault("There is no policy %s.", name))
        .source();
  }

  /** Lists the names of all policies. */
  public Operation<Set<String>> list(Endpoint endpoint) {
    return Listings.of("policy.list", endpoint.path, PolicyTable::names)
        .map(PolicyService::withBuiltIn);
  }

  private static Set<String> withBuiltIn(List<String> stored) {
    Set<String> names = new TreeSet<>(stored);
    names.add(PolicyName.DEFAULT.value());
    names.add(PolicyName.ROOT.value());
    return names;
  }

  public Operation<Done> put(Endpoint endpoint, Policy policy) {
    Permission permission = permissionToChange(endpoint, policy.name(), Capability.UPDATE);
    Command put = new PolicyChange.Put(policy);
    if (!policy.name().isOwnedByPrincipal() || policy.suspendsOwner()) {
      return Operation.proposing("policy.put", permission, put)
          .withResources(policy.name().value());
    }
    return Operation.readModifyWrite(
            "policy.put",
            permission,
            context -> {
              requireNoDenial(policy.name(), context.state());
              return completedFuture(put);
            })
        .map(decided -> decided.orThrow())
        .withResources(policy.name().value());
  }

  /** Deletes a policy, if it exists. */
  public Operation<Optional<Done>> delete(Endpoint endpoint, PolicyName name) {
    Command deletion = new PolicyChange.Delete(name);
    return Operation.removal(
            "policy.delete",
            permissionToChange(endpoint, name, Capability.DELETE),
            context -> {
              requireNoDenial(name, context.state());
              return completedFuture(
                  PolicyTable.get(context.unguardedState(), name).map(policy -> deletion));
            })
        .withResources(name.value())
        .evenIfAuditFails();
  }

  /** A setup script that runs again must not readmit anyone. */
  private static void requireNoDenial(PolicyName name, State state) {
    if (name.isOwnedByPrincipal()) {
      NamedPrincipal owner = NamedPrincipal.of(name.owner(), Optional.empty());
      checkArgument(
          !PolicyTable.isSuspended(state, owner.name()),
          "The %s is denied, and this would lift the denial. If you mean to, run `pawl readmit %s` first.",
          owner,
          ShellWords.quote(owner.qualifiedName()));
    }
  }

  /** Only operators may change a principal's own policy, because it can suspend an operator. */
  private static Permission permissionToChange(
      Endpoint endpoint, PolicyName name, Capability capability) {
    return name.isOwnedByPrincipal()
        ? Permission.OPERATOR
        : Permission.on(endpoint.path + name, capability);
  }

  /** What a token may do on each path: {@code root}, {@code deny}, or some capabilities. */
  public Operation<Map<String, List<String>>> capabilities(TokenRef ref, List<String> paths) {
    checkArgument(!paths.isEmpty() && paths.size() <= 100, "paths must name 1 to 100 paths.");
    return Operation.<Map<String, List<String>>>read(
            "policy.capabilities",
            Permission.on("sys/capabilities" + ref.suffix(), Capability.UPDATE),
            context ->
                permissionsOf(ref, context)
                    .thenApply(permits -> Maps.toMap(paths, path -> granted(path, permits))))
        .withResources(ref.resources());
  }

  private static CompletableFuture<Predicate<Permission>> permissionsOf(
      TokenRef ref, Context.Read context) {
    if (ref instanceof TokenRef.Self) {
      return completedFuture(context::permits);
    }
    return TokenService.findValid(ref, context)
        .thenCompose(
            token -> context.blocking(() -> token.identity().permissions(context.state())));
  }

  private static List<String> granted(String path, Predicate<Permission> permits) {
    if (permits.test(Permission.OPERATOR)) {
      return List.of(PolicyName.ROOT.value());
    }
    String relative = CharMatcher.is('/').trimLeadingFrom(path);
    List<String> granted =
        Arrays.stream(Capability.values())
            .filter(capability -> permits.test(Permission.on(relative, capability)))
            .map(Capability::toString)
            .sorted()
            .toList();
    return granted.isEmpty() ? List.of(Capability.DENY.toString()) : granted;
  }
}

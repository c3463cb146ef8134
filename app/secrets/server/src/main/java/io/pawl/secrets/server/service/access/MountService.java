// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.service.access;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.domain.fault.RequestError;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.State;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.pipeline.Operation.Decided;
import io.pawl.secrets.server.state.Rules;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.mount.MountType;
import io.pawl.secrets.server.state.mount.TokenMount;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.policy.Person;
import io.pawl.secrets.server.state.policy.Policy;
import io.pawl.secrets.server.state.policy.PolicyTable;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Lists, adds, tunes and removes secrets engines and login methods. */
public final class MountService {
  private static final int BYTES_PER_LISTED_MOUNT = 8 << 10;

  /** The cache. It starts at a version that no state has, so the first request scans the store. */
  private volatile Advertised advertised = new Advertised(-1, List.of());

  /** The advertised login methods, as of a version of the rules. */
  private record Advertised(long rulesVersion, List<Mount> methods) {}

  /**
   * The mounts that a caller may know of.
   *
   * @param advertised the login methods that anyone may see
   * @param accessible the mounts in which the caller has any capability
   */
  public record Visible(List<Mount> advertised, List<Mount> accessible) {}

  /** Vault's two paths for mounts. */
  public enum Endpoint {
    /** For secrets engines. It also reads and tunes login methods, by their full paths. */
    MOUNTS("sys/mounts", "", "No secret engine mount at %s."),
    /** For login methods. Everything but the listing requires {@code sudo}. */
    AUTH("sys/auth", Mount.AUTH, "No auth engine at %s.");

    private final String path;
    private final String prefix;

    /** Terraform recognizes a missing mount by these words. */
    private final String notFound;

    Endpoint(String path, String prefix, String notFound) {
      this.path = path;
      this.prefix = prefix;
      this.notFound = notFound;
    }

    public String path() {
      return path;
    }
  }

  /**
   * A mount as a request names it.
   *
   * @param name the part of the request path after the endpoint, without a trailing slash
   */
  public record Target(Endpoint endpoint, String name) {
    private String path() {
      return endpoint.prefix + name + "/";
    }

    private Permission permission(String suffix, Capability capability) {
      return Permission.on(endpoint.path + "/" + name + suffix, capability);
    }

    private <T> Operation<T> withResourceAndSudo(String suffix, Operation<T> operation) {
      Operation<T> named = operation.withResources(path());
      return endpoint == Endpoint.AUTH
          ? named.requiring(permission(suffix, Capability.SUDO))
          : named;
    }

    /** Rejects login methods at {@code sys/mounts}, which would bypass the need for sudo. */
    private void checkEndpoint() {
      checkArgument(
          endpoint == Endpoint.AUTH || !path().startsWith(Mount.AUTH),
          "Login methods are enabled and disabled at sys/auth.");
    }

    private Mount find(Context context) {
      if (path().equals(TokenMount.PATH)) {
        return TokenMount.get(context.state());
      }
      return MountTable.get(context.state(), path())
          .orElseThrow(
              () -> AccessError.MOUNT_UNKNOWN.fault(endpoint.notFound.formatted(name + "/")));
    }
  }

  public Operation<List<Mount>> list(Endpoint endpoint) {
    return Operation.read(
        "mount.list",
        Permission.on(endpoint.path, Capability.READ),
        context ->
            matching(
                mount -> mount.type().isLoginMethod() == (endpoint == Endpoint.AUTH), context));
  }

  private static CompletableFuture<List<Mount>> matching(Predicate<Mount> filter, Context context) {
    return context.blocking(() -> charged(all(context.state()).filter(filter).toList(), context));
  }

  private static Stream<Mount> all(State state) {
    return Stream.concat(Stream.of(TokenMount.get(state)), MountTable.all(state).stream())
        .distinct();
  }

  private static List<Mount> charged(List<Mount> mounts, Context context) {
    context.reserve((long) BYTES_PER_LISTED_MOUNT * mounts.size());
    return mounts;
  }

  /**
   * Lists mounts for a user interface. Anyone may ask, so only denials are audited.
   *
   * @param hasToken whether the request presents a token, which must then be valid
   */
  public Operation<Visible> visible(boolean hasToken) {
    return Operation.read(
            "mount.list-visible",
            hasToken ? Permission.CLIENT : Permission.PUBLIC,
            context ->
                advertised(context)
                    .thenCompose(methods -> withAccessible(charged(methods, context), context)))
        .auditOnlyIfDenied();
  }

  private static CompletableFuture<Visible> withAccessible(
      List<Mount> advertised, Context.Read context) {
    if (!context.permits(Permission.CLIENT)) {
      return completedFuture(new Visible(advertised, List.of()));
    }
    return matching(mount -> context.permits(new Permission.Within(mount.path())), context)
        .thenApply(accessible -> new Visible(advertised, accessible));
  }

  /** Cached, so that anonymous callers cause at most one scan for each change of the rules. */
  private CompletableFuture<List<Mount>> advertised(Context context) {
    Advertised cached = advertised;
    return cached.rulesVersion() == Rules.version(context.state())
        ? completedFuture(cached.methods())
        : context.blocking(() -> refreshAdvertised(context.state()));
  }

  private synchronized List<Mount> refreshAdvertised(State state) {
    long rulesVersion = Rules.version(state);
    if (advertised.rulesVersion() != rulesVersion) {
      List<Mount> methods =
          MountTable.all(state).stream()
              .filter(mount -> mount.type().isLoginMethod() && mount.isAdvertised())
              .toList();
      advertised = new Advertised(rulesVersion, methods);
    }
    return advertised.methods();
  }

  public Operation<Mount> get(Target target) {
    return read(target, "");
  }

  /** Like {@link #get}, for a caller that only learns the settings. */
  public Operation<Mount> getTuning(Target target) {
    return read(target, "/tune");
  }

  private static Operation<Mount> read(Target target, String suffix) {
    return target.withResourceAndSudo(
        suffix,
        Operation.read(
            "mount.get",
            target.permission(suffix, Capability.READ),
            context -> completedFuture(target.find(context))));
  }

  /** The mount that serves a path. A caller without access to it cannot tell whether it exists. */
  public Operation<Mount> covering(String path) {
    return Operation.read(
            "mount.get",
            Permission.CLIENT,
            context ->
                completedFuture(
                    TokenMount.covering(context.state(), path)
                        .or(() -> MountTable.covering(context.state(), path))
                        .filter(mount -> context.permits(new Permission.Within(mount.path())))
                        .orElseThrow(
                            () ->
                                RequestError.NOT_PERMITTED.fault(
                                    "Nothing is mounted at this path, or no policy grants access to the mount."))))
        .withResources(path);
  }

  public Operation<Done> add(Target target, MountType type, Mount.Settings settings) {
    target.checkEndpoint();
    // Reject this suffix, or the permission to tune one mount would allow adding another.
    checkArgument(!target.name().endsWith("/tune"), "A mount path must not end with /tune.");
    Mount mount = new Mount(target.path(), 0, type, settings);
    ReservedPaths.checkAvailable(target.path());
    return target.withResourceAndSudo(
        "",
        Operation.readThenWrite(
            "mount.add",
            target.permission("", Capability.UPDATE),
            context ->
                requireNoStaleGrants(mount, context)
                    .thenCompose(checked -> context.proposeOrFail(new MountChange.Add(checked)))));
  }

  /** Returns a new or changed mount, unless it would give existing grants another meaning. */
  private static CompletableFuture<Mount> requireNoStaleGrants(Mount mount, Context.Read context) {
    State state = context.unguardedState();
    if (MountTable.get(context.state(), mount.path())
        .map(Mount::type)
        .equals(Optional.of(mount.type()))) {
      return completedFuture(mount);
    }
    boolean mayKnow = context.permits(Permission.OPERATOR);
    return context.blocking(
        () -> {
          if (mount.type().isLoginMethod()) {
            PolicyTable.owned(state, mount.path())
                .forEach(policy -> requireNoFormerPerson(policy, mount, mayKnow));
          } else if (Grant.isVersioned(mount)) {
            PolicyTable.owned(state, "")
                .forEach(policy -> requireNoUnversionedGrant(policy, mount, mayKnow));
          }
          return mount;
        });
  }

  /**
   * Another provider's subjects must not inherit what the people of an earlier method were given.
   */
  private static void requireNoFormerPerson(Policy policy, Mount method, boolean mayKnow) {
    String owner = policy.name().owner();
    checkArgument(
        AccessService.withoutDenial(policy.rules()).isEmpty()
            || !Person.methodOf(owner).equals(Optional.of(method.path())),
        "%s still has grants from an earlier login method. Choose another path, or ask an operator to remove them with `pawl disallow`.",
        mayKnow ? owner : "A person");
  }

  /**
   * In version 2, a grant on {@code kv/data/} would cover the whole mount, and most others nothing.
   */
  private static void requireNoUnversionedGrant(Policy policy, Mount mount, boolean mayKnow) {
    List<Grant> stale = Grant.unversionedAmong(policy.rules(), mount.path());
    if (!stale.isEmpty()) {
      throw AccessError.GRANT_CONFLICT.fault(
          "%s has a grant on %s for KV version 1, which would cover other values in version 2. While version 1 is mounted there, remove all such grants with `pawl disallow`. Add them again afterward.",
          mayKnow ? policy.name().owner() : "A principal",
          mayKnow ? stale.get(0).path() : mount.path());
    }
  }

  /** Changes a mount. The proposal's guard ensures that no concurrent change is lost. */
  public Operation<Done> tune(Target target, UnaryOperator<Mount> change) {
    return target.withResourceAndSudo(
        "/tune",
        Operation.readModifyWrite(
                "mount.tune",
                target.permission("/tune", Capability.UPDATE),
                context ->
                    requireNoStaleGrants(
                            change.apply(controlled(target.find(context), context)), context)
                        .thenApply(MountChange.Tune::new))
            .map(Decided::orThrow));
  }

  /** Removes a mount with all its data, if it exists. The tokens that it issued become invalid. */
  public Operation<Optional<Done>> remove(Target target) {
    target.checkEndpoint();
    checkArgument(!target.path().equals(TokenMount.PATH), "The token method cannot be disabled.");
    Operation<Optional<Done>> removal =
        Operation.removal(
            "mount.remove",
            target.permission("", Capability.DELETE),
            context ->
                completedFuture(
                    MountTable.get(context.unguardedState(), target.path())
                        .map(mount -> new MountChange.Remove(controlled(mount, context).path()))));
    return target.withResourceAndSudo(
        "", target.endpoint == Endpoint.AUTH ? removal.evenIfAuditFails() : removal);
  }

  private static Mount controlled(Mount mount, Context.Read context) {
    context.requireControlOf(mount);
    return mount;
  }
}

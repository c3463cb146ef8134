// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.approle.service;

import static com.google.common.base.Preconditions.checkArgument;
import static io.pawl.secrets.features.login.service.RoleService.existing;
import static io.pawl.secrets.features.login.service.RoleService.path;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.system.Entropy;
import io.pawl.secrets.api.error.LoginError;
import io.pawl.secrets.features.approle.state.AppRoleBinding;
import io.pawl.secrets.features.approle.state.AppRoleRefusal;
import io.pawl.secrets.features.approle.state.SecretId;
import io.pawl.secrets.features.approle.state.SecretIdChange;
import io.pawl.secrets.features.approle.state.SecretIdTable;
import io.pawl.secrets.features.login.service.LoginService;
import io.pawl.secrets.features.login.service.LoginService.Verified;
import io.pawl.secrets.features.login.service.RoleService;
import io.pawl.secrets.features.login.state.Binding;
import io.pawl.secrets.features.login.state.LoginChange;
import io.pawl.secrets.features.login.state.LoginTable;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.pipeline.Operation.Decided;
import io.pawl.secrets.server.service.Listings;
import io.pawl.secrets.server.service.access.TokenService.Issued;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;
import io.pawl.secrets.server.state.token.Token;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Role IDs, secret IDs, and the login with both. {@link RoleService} manages the roles. */
public record AppRoleService(LoginService logins, Entropy entropy) {
  private static final String SECRET_ID = "secret-id";

  /**
   * A request for a secret ID.
   *
   * @param ttl in milliseconds, or 0 for that of the role
   * @param uses 0 for those of the role
   */
  public record SecretIdRequest(long ttl, long uses, SortedMap<String, String> metadata) {}

  /** A new secret ID, and the only copy of its secret. */
  public record Created(String secret, SecretId secretId) {
    @Override
    public String toString() {
      return "secret ID " + secretId.accessor();
    }
  }

  /**
   * How a request names a secret ID. Each way has its own path in policies.
   *
   * @param digestPrefix the whole digest, or an accessor's part of it
   */
  public record SecretIdRef(String endpoint, Bytes digestPrefix) {
    public static SecretIdRef bySecret(String secret) {
      return new SecretIdRef(SECRET_ID, Token.digestOf(secret));
    }

    public static SecretIdRef byAccessor(String accessor) {
      if (!Token.isAccessor(accessor)) {
        throw LoginError.SECRET_ID_UNKNOWN.fault("This is not an accessor that Pawl issues.");
      }
      return new SecretIdRef(SECRET_ID + "-accessor", Bytes.ofHex(accessor));
    }
  }

  /** 128 random bits in the layout of a UUID, which is what Vault's clients are used to. */
  public String generateId() {
    ByteBuffer random = entropy.nextBytes(2 * Long.BYTES);
    return new UUID(random.getLong(), random.getLong()).toString();
  }

  public Operation<Issued> login(Mount mount, String roleId, String secret) {
    Bytes digest = Token.digestOf(secret);
    return logins.login(
        new LoginService.Attempt(mount, roleId, secret),
        context ->
            completedFuture(
                LoginTable.roleWithAlias(context.state(), mount.id(), roleId)
                    .flatMap(role -> verify(mount, role, digest, context))
                    .orElseThrow(
                        () ->
                            LoginError.LOGIN_FAILED.fault(
                                AppRoleRefusal.SECRET_ID_INVALID.format().message()))));
  }

  /**
   * Checks a secret ID locally, to keep wrong credentials out of the log. It is checked again at
   * apply time, because logins may race for its last use.
   */
  private static Optional<Verified> verify(Mount mount, Role role, Bytes digest, Context context) {
    return SecretIdTable.valid(context.state(), mount.id(), role.name(), digest, context.now())
        .map(
            secretId -> {
              SortedMap<String, String> metadata = new TreeMap<>(secretId.metadata());
              metadata.put("role_name", role.name().value());
              return new Verified(
                  role,
                  Optional.empty(),
                  "approle",
                  metadata,
                  List.of(),
                  token -> new SecretIdChange.Redeem(digest, token.createdBy(secretId.creators())));
            });
  }

  public Operation<String> roleId(Mount mount, RoleName name) {
    return Operation.read(
            "role-id.get",
            permission(mount, name, "role-id", Capability.READ),
            context ->
                completedFuture(AppRoleBinding.of(existing(mount, name, context.state())).roleId()))
        .withResources(path(mount, name));
  }

  /** Replaces a role's ID. Its secret IDs stay valid, together with the new ID. */
  public Operation<Done> setRoleId(Mount mount, RoleName name, String roleId) {
    return Operation.readModifyWrite(
            "role-id.put",
            permission(mount, name, "role-id", Capability.UPDATE),
            context -> {
              Role role = existing(mount, name, context.state());
              AppRoleBinding old = AppRoleBinding.of(role);
              Binding binding = new AppRoleBinding(roleId, old.secretIdTtl(), old.secretIdUses());
              return completedFuture(
                  new LoginChange.PutRole(
                      mount.id(), new Role(name, role.tokens(), binding, role.annotations())));
            })
        .map(Decided::orThrow)
        .withResources(path(mount, name));
  }

  public Operation<Created> createSecretId(Mount mount, RoleName name, SecretIdRequest request) {
    String secret = generateId();
    Bytes digest = Token.digestOf(secret);
    return Operation.readThenWrite(
            "secret-id.create",
            permission(mount, name, SECRET_ID, Capability.UPDATE),
            context -> {
              AppRoleBinding role = AppRoleBinding.of(existing(mount, name, context.state()));
              SecretId secretId =
                  new SecretId(
                      digest,
                      context.now(),
                      within("ttl", request.ttl(), role.secretIdTtl()),
                      within("num_uses", request.uses(), role.secretIdUses()),
                      request.metadata(),
                      context.creators());
              return context
                  .proposeOrFail(new SecretIdChange.Create(mount.id(), name, secretId))
                  .thenApply(done -> new Created(secret, secretId));
            })
        .withResources(path(mount, name), Token.accessorOf(digest))
        .ignoringIdempotencyKey();
  }

  /** Returns the requested value, or the role's limit for 0. A request may not exceed a limit. */
  private static long within(String field, long requested, long limit) {
    checkArgument(
        limit == 0 || requested <= limit,
        "%s must not exceed the role's secret_id_%s.",
        field,
        field);
    return requested == 0 ? limit : requested;
  }

  /** Lists the accessors of a role's secret IDs, including expired ones that await a sweep. */
  public Operation<List<String>> listSecretIds(Mount mount, RoleName name) {
    return Listings.of(
            "secret-id.list",
            path(mount, name) + "/" + SECRET_ID + "/",
            state -> SecretIdTable.accessors(state, mount.id(), name))
        .withResources(path(mount, name));
  }

  /** Describes a secret ID. The result is empty unless it is valid. */
  public Operation<Optional<SecretId>> lookUpSecretId(Mount mount, RoleName name, SecretIdRef ref) {
    return Operation.read(
            "secret-id.lookup",
            permission(mount, name, ref.endpoint() + "/lookup", Capability.UPDATE),
            context ->
                find(mount, name, ref, context)
                    .thenApply(
                        found -> found.filter(secretId -> secretId.isValidAt(context.now()))))
        .withResources(path(mount, name), Token.accessorOf(ref.digestPrefix()));
  }

  /** Destroys a secret ID, if it exists. */
  public Operation<Optional<Done>> destroySecretId(Mount mount, RoleName name, SecretIdRef ref) {
    return Operation.removal(
            "secret-id.destroy",
            permission(mount, name, ref.endpoint() + "/destroy", Capability.UPDATE),
            context ->
                find(mount, name, ref, context)
                    .thenApply(
                        found ->
                            found.map(
                                it -> new SecretIdChange.Destroy(mount.id(), name, it.digest()))))
        .withResources(path(mount, name), Token.accessorOf(ref.digestPrefix()))
        .evenIfAuditFails();
  }

  private static CompletableFuture<Optional<SecretId>> find(
      Mount mount, RoleName name, SecretIdRef ref, Context context) {
    Role role = existing(mount, name, context.unguardedState());
    return context.blocking(
        () -> SecretIdTable.find(context.state(), mount.id(), role.name(), ref.digestPrefix()));
  }

  private static Permission permission(
      Mount mount, RoleName name, String endpoint, Capability capability) {
    return Permission.on(path(mount, name) + "/" + endpoint, capability);
  }
}

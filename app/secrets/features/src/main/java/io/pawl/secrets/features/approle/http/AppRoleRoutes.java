// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.approle.http;

import static com.google.common.base.Preconditions.checkArgument;
import static io.pawl.secrets.features.login.http.RoleRoutes.name;

import io.pawl.secrets.api.error.LoginError;
import io.pawl.secrets.features.approle.service.AppRoleService;
import io.pawl.secrets.features.approle.service.AppRoleService.SecretIdRef;
import io.pawl.secrets.features.approle.service.AppRoleService.SecretIdRequest;
import io.pawl.secrets.features.approle.state.AppRoleBinding;
import io.pawl.secrets.features.approle.state.SecretId;
import io.pawl.secrets.features.login.http.RoleRoutes;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.http.vault.Fields;
import io.pawl.secrets.server.http.vault.TokenRoutes;
import io.pawl.secrets.server.http.vault.VaultResponse;
import io.pawl.secrets.server.pipeline.Operation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The routes below an AppRole mount. */
public record AppRoleRoutes(AppRoleService appRoles) implements RoleRoutes.Format<AppRoleBinding> {
  private static final String ROLE = "{approle}/role/+/";

  /** How Vault writes a time that is not set. */
  private static final Instant NO_TIME = Instant.parse("0001-01-01T00:00:00Z");

  private record Lookup(
      String secretIdAccessor,
      long secretIdTtl,
      long secretIdNumUses,
      Instant creationTime,
      Instant expirationTime,
      Map<String, String> metadata,
      List<String> cidrList,
      List<String> tokenBoundCidrs) {}

  public void addTo(Routes routes) {
    routes.post("{approle}/login", this::login);
    new RoleRoutes<>(AppRoleBinding.METHOD, AppRoleBinding.class, this).addTo(routes);
    routes.get(ROLE + "role-id", this::roleId);
    routes.post(ROLE + "role-id", this::setRoleId);
    routes.post(ROLE + "secret-id", this::createSecretId);
    routes.add(
        "LIST",
        ROLE + "secret-id",
        call -> appRoles.listSecretIds(call.mount(), name(call)).map(VaultResponse::keys));
    for (String endpoint : List.of("secret-id", "secret-id-accessor")) {
      routes.post(ROLE + endpoint + "/lookup", this::lookUp);
      routes.post(ROLE + endpoint + "/destroy", this::destroy);
    }
  }

  @Override
  public AppRoleBinding read(Fields fields, Optional<AppRoleBinding> current) {
    checkArgument(
        fields.flag("bind_secret_id").orElse(true),
        "Pawl does not support bind_secret_id=false. Every login needs a secret ID.");
    AppRoleBinding base = current.orElseGet(() -> new AppRoleBinding(appRoles.generateId(), 0, 0));
    return new AppRoleBinding(
        fields.nonEmpty("role_id").orElse(base.roleId()),
        fields.millis("secret_id_ttl").orElse(base.secretIdTtl()),
        fields.number("secret_id_num_uses").orElse(base.secretIdUses()));
  }

  /** Omits the role ID, which needs a permission of its own. */
  @Override
  public Map<String, ?> describe(AppRoleBinding binding) {
    return Map.of(
        "bind_secret_id",
        true,
        "local_secret_ids",
        false,
        "secret_id_bound_cidrs",
        List.of(),
        "secret_id_num_uses",
        binding.secretIdUses(),
        "secret_id_ttl",
        binding.secretIdTtl() / 1000);
  }

  private Operation<Response> login(Call call) {
    return Fields.read(
            call,
            fields ->
                appRoles.login(
                    call.mount(),
                    fields.string("role_id").orElse("").strip(),
                    fields.string("secret_id").orElse("").strip()))
        .map(TokenRoutes::issued);
  }

  private Operation<Response> roleId(Call call) {
    return appRoles
        .roleId(call.mount(), name(call))
        .map(roleId -> VaultResponse.data(Map.of("role_id", roleId)));
  }

  private Operation<Response> setRoleId(Call call) {
    String roleId = Fields.read(call, fields -> fields.required("role_id"));
    return VaultResponse.noContent(appRoles.setRoleId(call.mount(), name(call), roleId));
  }

  private Operation<Response> createSecretId(Call call) {
    SecretIdRequest request =
        Fields.read(
            call,
            fields ->
                new SecretIdRequest(
                    fields.millis("ttl").orElse(0L),
                    fields.number("num_uses").orElse(0L),
                    fields.stringMap("metadata").orElseGet(TreeMap::new)));
    return appRoles
        .createSecretId(call.mount(), name(call), request)
        .map(
            created ->
                VaultResponse.data(
                    Map.of(
                        "secret_id", created.secret(),
                        "secret_id_accessor", created.secretId().accessor(),
                        "secret_id_num_uses", created.secretId().usesLeft(),
                        "secret_id_ttl", created.secretId().ttl() / 1000)));
  }

  private Operation<Response> lookUp(Call call) {
    return appRoles
        .lookUpSecretId(call.mount(), name(call), ref(call))
        .map(found -> found.map(AppRoleRoutes::lookup).orElseGet(() -> notFound(call)));
  }

  private static Response lookup(SecretId secretId) {
    return VaultResponse.data(
        new Lookup(
            secretId.accessor(),
            secretId.ttl() / 1000,
            secretId.usesLeft(),
            Instant.ofEpochMilli(secretId.createdAt()),
            secretId.expiry().map(Instant::ofEpochMilli).orElse(NO_TIME),
            secretId.metadata(),
            List.of(),
            List.of()));
  }

  /** As in Vault, only an unknown accessor is an error. */
  private static Response notFound(Call call) {
    if (hasAccessor(call)) {
      throw LoginError.SECRET_ID_UNKNOWN.fault("It may have expired, or been used up.");
    }
    return Response.of(204);
  }

  private Operation<Response> destroy(Call call) {
    return appRoles
        .destroySecretId(call.mount(), name(call), ref(call))
        .map(destroyed -> destroyed.isPresent() ? Response.of(204) : notDestroyed(call));
  }

  /** As in Vault, only an unknown accessor is an error. An unknown secret ID gets a warning. */
  private static Response notDestroyed(Call call) {
    String message =
        "Nothing was destroyed, because the role %s has no such secret ID. Check whether another role issued it."
            .formatted(name(call).value());
    if (hasAccessor(call)) {
      throw LoginError.SECRET_ID_UNKNOWN.fault("%s", message);
    }
    return VaultResponse.warnings(List.of(message));
  }

  private static SecretIdRef ref(Call call) {
    return Fields.read(
        call,
        fields ->
            hasAccessor(call)
                ? SecretIdRef.byAccessor(fields.identifier("secret_id_accessor"))
                : SecretIdRef.bySecret(fields.identifier("secret_id")));
  }

  private static boolean hasAccessor(Call call) {
    return call.path().endsWith("-accessor/lookup") || call.path().endsWith("-accessor/destroy");
  }
}

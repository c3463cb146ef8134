// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc.http;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.secrets.features.jwt.http.JwtFields;
import io.pawl.secrets.features.login.http.RoleRoutes;
import io.pawl.secrets.features.login.service.ConfigService;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.oidc.service.OidcLogin;
import io.pawl.secrets.features.oidc.service.RedirectUris;
import io.pawl.secrets.features.oidc.state.OidcBinding;
import io.pawl.secrets.features.oidc.state.OidcConfig;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.http.vault.Fields;
import io.pawl.secrets.server.http.vault.TokenRoutes;
import io.pawl.secrets.server.http.vault.VaultResponse;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.mount.Mount;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The routes below every mount of the OIDC login method. */
public record OidcRoutes(OidcLogin oidc) implements RoleRoutes.Format<OidcBinding> {
  private static final String RESPONSE_TYPES = "oidc_response_types";

  public void addTo(Routes routes) {
    routes.post("{oidc}/oidc/auth_url", call -> Fields.read(call, fields -> start(call, fields)));
    routes.get("{oidc}/oidc/callback", this::finish);
    routes.get(
        "{oidc}/config",
        call -> ConfigService.get(call.mount()).map(config -> describeConfig((OidcConfig) config)));
    routes.post("{oidc}/config", call -> Fields.read(call, fields -> configure(call, fields)));
    new RoleRoutes<>(OidcBinding.METHOD, OidcBinding.class, this).addTo(routes);
  }

  private Operation<Response> start(Call call, Fields fields) {
    return oidc.start(
            call.mount(),
            fields.string("role").orElse(""),
            fields.required("redirect_uri"),
            fields.string("client_nonce").orElse(""))
        .map(url -> VaultResponse.data(Map.of("auth_url", url)));
  }

  /** An {@code id_token} parameter is ignored: only the token endpoint can supply one. */
  private Operation<Response> finish(Call call) {
    OidcLogin.Callback callback =
        new OidcLogin.Callback(
            call.parameter("state").orElse(""),
            call.parameter("code").orElse(""),
            call.parameter("iss"),
            call.parameter("client_nonce").orElse(""));
    return oidc.finish(call.mount(), callback).map(TokenRoutes::issued);
  }

  private Operation<Response> configure(Call call, Fields fields) {
    checkArgument(
        Stream.of("oidc_discovery_url", "oidc_client_id", "oidc_client_secret")
            .noneMatch(name -> fields.nonEmpty(name).isEmpty()),
        "Set oidc_discovery_url, oidc_client_id and oidc_client_secret. A write replaces the whole configuration.");
    OidcConfig config =
        new OidcConfig(
            JwtFields.config(fields), fields.required("oidc_client_id"), responseTypes(fields));
    return VaultResponse.noContent(
        oidc.configure(call.mount(), config, fields.required("oidc_client_secret")));
  }

  /** Only the code flow exists, but a client that names it expects to read it back. */
  private static Annotations responseTypes(Fields fields) {
    List<String> types = fields.strings(RESPONSE_TYPES).orElse(List.of());
    checkArgument(
        types.stream().allMatch("code"::equals), "Pawl supports only code for %s.", RESPONSE_TYPES);
    return types.isEmpty() ? Annotations.NONE : Annotations.NONE.with(RESPONSE_TYPES, "code");
  }

  private static Response describeConfig(OidcConfig config) {
    Map<String, Object> data = JwtFields.describe(config.jwt());
    data.put("oidc_client_id", config.clientId());
    data.put(RESPONSE_TYPES, config.annotations().get(RESPONSE_TYPES).stream().toList());
    return VaultResponse.data(data);
  }

  @Override
  public OidcBinding read(Fields fields, Optional<OidcBinding> current) {
    fields.require("role_type", "oidc");
    return new OidcBinding(
        JwtFields.rules(fields, current),
        JwtFields.mapping(fields, current),
        JwtFields.redirectUris(fields, current),
        fields.strings("oidc_scopes").or(() -> current.map(OidcBinding::scopes)).orElse(List.of()));
  }

  @Override
  public Map<String, ?> describe(OidcBinding binding) {
    Map<String, Object> data = JwtFields.describe(binding);
    data.put("oidc_scopes", binding.scopes());
    return data;
  }

  @Override
  public CompletableFuture<?> check(Mount mount, Role role, Context context) {
    return RedirectUris.checkRole(mount, role, context);
  }
}

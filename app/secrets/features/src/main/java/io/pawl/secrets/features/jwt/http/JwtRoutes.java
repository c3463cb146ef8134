// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt.http;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.secrets.features.jwt.service.JwtLogin;
import io.pawl.secrets.features.jwt.state.JwtBinding;
import io.pawl.secrets.features.jwt.state.JwtConfig;
import io.pawl.secrets.features.login.http.RoleRoutes;
import io.pawl.secrets.features.login.service.ConfigService;
import io.pawl.secrets.features.login.service.LoginService.Attempt;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.http.vault.Fields;
import io.pawl.secrets.server.http.vault.TokenRoutes;
import io.pawl.secrets.server.http.vault.VaultResponse;
import io.pawl.secrets.server.pipeline.Operation;
import java.util.Map;
import java.util.Optional;

/** The routes below every mount of the JWT login method. */
public record JwtRoutes(JwtLogin jwt) implements RoleRoutes.Format<JwtBinding> {
  public void addTo(Routes routes) {
    routes.post("{jwt}/login", this::login);
    routes.get(
        "{jwt}/config",
        call ->
            ConfigService.get(call.mount())
                .map(config -> JwtFields.describe((JwtConfig) config))
                .map(VaultResponse::data));
    routes.post(
        "{jwt}/config",
        call ->
            VaultResponse.noContent(
                jwt.configure(call.mount(), Fields.read(call, JwtRoutes::config))));
    new RoleRoutes<>(JwtBinding.METHOD, JwtBinding.class, this).addTo(routes);
  }

  private Operation<Response> login(Call call) {
    return Fields.read(
            call,
            fields ->
                jwt.login(
                    new Attempt(
                        call.mount(),
                        fields.string("role").orElse(""),
                        fields.required("jwt").strip())))
        .map(TokenRoutes::issued);
  }

  private static JwtConfig config(Fields fields) {
    checkArgument(
        fields.nonEmpty("oidc_client_id").isEmpty(),
        "oidc_client_id needs a login method of type oidc. Enable one for people, and keep this one for JWTs.");
    return JwtFields.config(fields);
  }

  @Override
  public JwtBinding read(Fields fields, Optional<JwtBinding> current) {
    fields.require("role_type", "jwt");
    return new JwtBinding(
        JwtFields.rules(fields, current),
        JwtFields.mapping(fields, current),
        JwtFields.redirectUris(fields, current));
  }

  @Override
  public Map<String, ?> describe(JwtBinding binding) {
    return JwtFields.describe(binding);
  }
}

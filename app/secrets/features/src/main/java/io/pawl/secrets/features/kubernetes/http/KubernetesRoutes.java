// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kubernetes.http;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.secrets.features.kubernetes.service.KubernetesLogin;
import io.pawl.secrets.features.kubernetes.state.KubernetesBinding;
import io.pawl.secrets.features.kubernetes.state.KubernetesConfig;
import io.pawl.secrets.features.login.http.RoleRoutes;
import io.pawl.secrets.features.login.service.ConfigService;
import io.pawl.secrets.features.login.service.LoginService.Attempt;
import io.pawl.secrets.features.login.state.Endpoint;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.http.vault.AnnotationField;
import io.pawl.secrets.server.http.vault.Fields;
import io.pawl.secrets.server.http.vault.TokenRoutes;
import io.pawl.secrets.server.http.vault.VaultResponse;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.mount.Mount;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The routes below every mount of the Kubernetes login method. */
public record KubernetesRoutes(KubernetesLogin kubernetes)
    implements RoleRoutes.Format<KubernetesBinding> {
  private static final String NAMES = "bound_service_account_names";
  private static final String NAMESPACES = "bound_service_account_namespaces";
  private static final AnnotationField ISSUER = new AnnotationField("issuer", "");

  public void addTo(Routes routes) {
    routes.post("{kubernetes}/login", this::login);
    routes.get(
        "{kubernetes}/config",
        call -> ConfigService.get(call.mount()).map(config -> describe((KubernetesConfig) config)));
    routes.post(
        "{kubernetes}/config",
        call -> Fields.read(call, fields -> configure(call.mount(), fields)));
    new RoleRoutes<>(KubernetesBinding.METHOD, KubernetesBinding.class, this).addTo(routes);
  }

  private Operation<Response> login(Call call) {
    return Fields.read(
            call,
            fields ->
                kubernetes.login(
                    new Attempt(
                        call.mount(), fields.required("role"), fields.required("jwt").strip())))
        .map(TokenRoutes::issued);
  }

  private Operation<Response> configure(Mount mount, Fields fields) {
    boolean skipsIssuer = fields.flag("disable_iss_validation").orElse(true);
    checkArgument(
        skipsIssuer || fields.nonEmpty(ISSUER.name()).isEmpty(),
        "Pawl leaves the validation of the issuer to the API server. Set disable_iss_validation, or remove issuer.");
    return VaultResponse.noContent(
        kubernetes.configure(
            mount,
            new Endpoint(
                fields.required("kubernetes_host"), fields.string("kubernetes_ca_cert").orElse("")),
            fields.string("token_reviewer_jwt").orElse("").strip(),
            fields.flag("disable_local_ca_jwt").orElse(false),
            ISSUER.read(fields).apply(Annotations.NONE)));
  }

  private static Response describe(KubernetesConfig config) {
    return VaultResponse.data(
        Map.of(
            "kubernetes_host",
            config.server().url(),
            "kubernetes_ca_cert",
            config.server().caPem(),
            "token_reviewer_jwt_set",
            config.hasReviewer(),
            "disable_local_ca_jwt",
            config.ignoresLocalPod(),
            ISSUER.name(),
            ISSUER.valueIn(config.annotations()),
            "disable_iss_validation",
            true));
  }

  @Override
  public KubernetesBinding read(Fields fields, Optional<KubernetesBinding> current) {
    return new KubernetesBinding(
        fields.strings(NAMES).or(() -> current.map(KubernetesBinding::names)).orElse(List.of()),
        fields
            .strings(NAMESPACES)
            .or(() -> current.map(KubernetesBinding::namespaces))
            .orElse(List.of()),
        fields.string("audience").or(() -> current.map(KubernetesBinding::audience)).orElse(""));
  }

  @Override
  public List<AnnotationField> annotationFields() {
    // This field only concerns identity entities, which Pawl does not have.
    return List.of(new AnnotationField("alias_name_source", "serviceaccount_uid"));
  }

  @Override
  public Optional<String> warning(KubernetesBinding binding) {
    return binding.audience().isEmpty()
        ? Optional.of(
            "The role has no audience, so it accepts only tokens that are also valid for the Kubernetes API server. Consider setting one.")
        : Optional.empty();
  }

  @Override
  public Map<String, ?> describe(KubernetesBinding binding) {
    return Map.of(
        NAMES, binding.names(), NAMESPACES, binding.namespaces(), "audience", binding.audience());
  }
}

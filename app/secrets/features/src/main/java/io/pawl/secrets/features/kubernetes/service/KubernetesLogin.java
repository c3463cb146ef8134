// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kubernetes.service;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.LoginError;
import io.pawl.secrets.features.kubernetes.state.KubernetesBinding;
import io.pawl.secrets.features.kubernetes.state.KubernetesConfig;
import io.pawl.secrets.features.kubernetes.state.ServiceAccount;
import io.pawl.secrets.features.login.service.ConfigService;
import io.pawl.secrets.features.login.service.LoginService;
import io.pawl.secrets.features.login.service.LoginService.Attempt;
import io.pawl.secrets.features.login.service.LoginService.Verified;
import io.pawl.secrets.features.login.state.Endpoint;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.access.TokenService;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.token.TokenChange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** The Kubernetes login method. Only the cluster's response identifies a service account. */
public record KubernetesLogin(LoginService logins, ConfigService configs, TokenReviewer reviewer) {
  private static final Pattern BEARER_TOKEN = Pattern.compile("[!-~]{0,16384}");

  /**
   * Replaces the configuration, and with it any earlier reviewer token.
   *
   * @param reviewerJwt may be empty
   */
  public Operation<Done> configure(
      Mount mount,
      Endpoint server,
      String reviewerJwt,
      boolean ignoresLocalPod,
      Annotations annotations) {
    checkArgument(
        BEARER_TOKEN.matcher(reviewerJwt).matches(),
        "token_reviewer_jwt must be a bearer token of at most 16 KiB.");
    KubernetesConfig config =
        new KubernetesConfig(server, !reviewerJwt.isEmpty(), ignoresLocalPod, annotations);
    return configs.put(mount, config, Bytes.utf8(reviewerJwt), context -> reviewer.check(config));
  }

  public Operation<TokenService.Issued> login(Attempt attempt) {
    // Pass a barrier first: a stale configuration could send the JWT to a server no longer trusted.
    return logins.login(attempt, context -> verify(attempt, context)).afterBarrier();
  }

  private CompletableFuture<Verified> verify(Attempt attempt, Context context) {
    Role role = attempt.roleNamed(attempt.role(), context);
    KubernetesConfig config = (KubernetesConfig) attempt.config(context);
    String audience = ((KubernetesBinding) role.binding()).audience();
    return configs
        .decrypt(attempt.mount(), config, context)
        .thenApply(secret -> secret.flatMap(Bytes::decodeUtf8))
        .thenCompose(
            reviewerJwt ->
                context.resume(
                    reviewer.review(attempt.credential(), audience, config, reviewerJwt)))
        .thenApply(
            account ->
                account.orElseThrow(() -> LoginError.LOGIN_DENIED.fault("permission denied")))
        .thenApply(account -> accept(attempt, role, account));
  }

  private static Verified accept(Attempt attempt, Role role, ServiceAccount account) {
    Optional<String> violation = ((KubernetesBinding) role.binding()).violation(account);
    if (violation.isPresent()) {
      throw LoginError.LOGIN_DENIED.fault(violation.get());
    }
    return new Verified(
        role,
        /* person= */ Optional.empty(),
        attempt.displayName(account.namespace() + "-" + account.name()),
        ImmutableSortedMap.of(
            "role", role.name().value(),
            "service_account_name", account.name(),
            "service_account_namespace", account.namespace(),
            "service_account_uid", account.uid()),
        /* groups= */ List.of(),
        TokenChange.Create::new);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.jwt.service;

import com.google.common.collect.ImmutableSortedMap;
import io.pawl.app.features.jwt.state.Claims;
import io.pawl.app.features.jwt.state.JwtBinding;
import io.pawl.app.features.jwt.state.JwtConfig;
import io.pawl.app.features.login.service.LoginService;
import io.pawl.app.features.login.service.LoginService.Attempt;
import io.pawl.app.features.login.service.LoginService.Verified;
import io.pawl.app.features.login.service.RoleService;
import io.pawl.app.features.login.state.LoginChange;
import io.pawl.app.features.login.state.Role;
import io.pawl.app.server.pipeline.Context;
import io.pawl.app.server.pipeline.Operation;
import io.pawl.app.server.service.access.TokenService;
import io.pawl.app.server.state.mount.Mount;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The JWT login method. */
public record JwtLogin(LoginService logins, RoleService roles, JwtVerifier verifier) {
  /** Replaces the configuration, provided that its keys can be obtained. */
  public Operation<Void> configure(Mount mount, JwtConfig config) {
    return roles.configure(
        mount,
        context ->
            context
                .resume(verifier.check(config.keys()))
                .thenApply(
                    usable -> new LoginChange.Configure(mount.id(), config, Optional.empty())));
  }

  public Operation<TokenService.Issued> login(Attempt attempt) {
    // An outdated configuration could name a provider that is no longer trusted.
    return logins.login(attempt, context -> verify(attempt, context)).afterBarrier();
  }

  private CompletableFuture<Verified> verify(Attempt attempt, Context context) {
    JwtConfig config = (JwtConfig) attempt.config(context);
    Role role =
        attempt.roleNamed(
            attempt.role().isEmpty() ? config.defaultRole() : attempt.role(), context);
    JwtBinding binding = (JwtBinding) role.binding();
    return context
        .resume(verifier.verify(attempt.credential(), config.keys()))
        .thenApply(
            signed -> {
              Claims claims =
                  signed.orElseThrow(
                      () -> failed("The JWT is malformed, or was not signed by a trusted key."));
              Optional<String> violation =
                  config.violation(claims, context.now()).or(() -> binding.violation(claims));
              if (violation.isPresent()) {
                throw failed(violation.get());
              }
              return new Verified(
                  role,
                  attempt.displayName(claims.string(binding.userClaim()).orElseThrow()),
                  ImmutableSortedMap.of("role", role.name().value()));
            });
  }

  private static Fault failed(String detail) {
    return new Fault(Sentinel.LOGIN_FAILED, detail);
  }
}

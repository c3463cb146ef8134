// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.jwt.service;

import io.pawl.domain.fault.RequestError;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.error.LoginError;
import io.pawl.secrets.features.jwt.state.ClaimBinding;
import io.pawl.secrets.features.jwt.state.Claims;
import io.pawl.secrets.features.jwt.state.JwtConfig;
import io.pawl.secrets.features.login.service.ConfigService;
import io.pawl.secrets.features.login.service.LoginService;
import io.pawl.secrets.features.login.service.LoginService.Attempt;
import io.pawl.secrets.features.login.service.LoginService.Verified;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.access.TokenService;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.Person;
import io.pawl.secrets.server.state.policy.PolicyTable;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenChange;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The JWT login method. */
public record JwtLogin(LoginService logins, ConfigService configs, JwtVerifier verifier) {
  /** Replaces the configuration, provided that its keys can be obtained. */
  public Operation<Done> configure(Mount mount, JwtConfig config) {
    return configs.put(mount, config, Bytes.EMPTY, context -> verifier.check(config.keys()));
  }

  public Operation<TokenService.Issued> login(Attempt attempt) {
    // Pass a barrier first: a stale configuration could name a provider that is no longer trusted.
    return logins.login(attempt, context -> verify(attempt, context)).afterBarrier();
  }

  private CompletableFuture<Verified> verify(Attempt attempt, Context.Login context) {
    JwtConfig config = (JwtConfig) attempt.config(context);
    Role role = roleOf(attempt, config, context);
    return claimsOf(attempt.credential(), config, context)
        .thenApply(claims -> accept(attempt, role, claims, TokenChange.Create::new, context));
  }

  public static Role roleOf(Attempt attempt, JwtConfig config, Context context) {
    String name = attempt.role().isEmpty() ? config.defaultRole() : attempt.role();
    if (name.isEmpty()) {
      throw LoginError.LOGIN_FAILED.fault(
          "missing role. Name one, or ask an operator to set default_role.");
    }
    return attempt.roleNamed(name, context);
  }

  /**
   * Returns the claims of a JWT, provided that the trusted issuer signed it and it is valid now.
   */
  public CompletableFuture<Claims> claimsOf(String jwt, JwtConfig config, Context context) {
    return context
        .resume(verifier.verify(jwt, config.keys(), config.algorithms()))
        .thenApply(
            signed -> {
              Claims claims =
                  signed.orElseThrow(
                      () ->
                          LoginError.LOGIN_FAILED.fault(
                              "The JWT is malformed, or was not signed by a trusted key with an accepted algorithm."));
              refuseIf(config.violation(claims, context.now()));
              return claims;
            });
  }

  /** Applies a role that has a {@link ClaimBinding} to verified claims. */
  public static Verified accept(
      Attempt attempt,
      Role role,
      Claims claims,
      Function<Token, Command> issuance,
      Context.Login context) {
    ClaimBinding binding = (ClaimBinding) role.binding();
    Optional<String> subject = claims.string("sub").filter(sub -> !sub.isEmpty());
    Optional<String> principal = subject.map(sub -> Person.principal(attempt.mount().path(), sub));
    Optional<String> person = principal.filter(it -> binding.admitsPeople());
    String user =
        attempt.displayName(
            claims.string(binding.rules().userClaim()).or(() -> subject).orElse(""));
    context.identified(person.orElse(role.identity(attempt.mount()).name()), user);
    refuseIf(binding.violation(claims));
    // A denied person must not come back through a role for workloads either.
    if (principal.isPresent() && PolicyTable.isSuspended(context.state(), principal.get())) {
      throw RequestError.NOT_PERMITTED.fault("%s lost all permissions to `pawl deny`.", user);
    }
    return new Verified(
        role,
        person,
        user,
        binding.mapping().metadata(role.name(), claims),
        binding.mapping().groups(claims),
        issuance);
  }

  /** Fails the login if there is a violation. */
  public static void refuseIf(Optional<String> violation) {
    if (violation.isPresent()) {
      throw LoginError.LOGIN_FAILED.fault(violation.get());
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.service;

import static io.pawl.secrets.features.TestFeatures.APPROLE;
import static io.pawl.secrets.features.TestFeatures.KV;
import static io.pawl.secrets.features.TestFeatures.LOGIN;
import static io.pawl.secrets.features.login.service.LoginService.MAX_VERIFICATIONS;
import static io.pawl.secrets.server.InMemoryMember.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.secrets.api.error.LoginError;
import io.pawl.secrets.features.approle.service.AppRoleService;
import io.pawl.secrets.features.approle.service.AppRoleService.SecretIdRequest;
import io.pawl.secrets.features.approle.state.AppRoleBinding;
import io.pawl.secrets.features.login.state.LoginChange;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.features.login.state.TokenSettings;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.pipeline.Caller;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.pipeline.Outcome;
import io.pawl.secrets.server.pipeline.Request;
import io.pawl.secrets.server.service.access.TokenService.Issued;
import io.pawl.secrets.server.state.Annotations;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.policy.PolicyName;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenTable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Exact interleavings of a login with the rest of the cluster. */
final class LoginServiceTest {
  private static final RoleName WEB = new RoleName("web");
  private static final Caller ANONYMOUS =
      new Caller("10.0.0.7", Optional.empty(), Optional.empty());

  private final ScriptedFollower follower = new ScriptedFollower(List.of(KV, LOGIN, APPROLE));
  private final AppRoleService appRoles =
      new AppRoleService(
          follower.member.server.require(LoginService.class),
          follower.member.environment.entropy());
  private final CompletableFuture<LoginService.Verified> provider = new CompletableFuture<>();
  private final AtomicInteger providerCalls = new AtomicInteger();
  private final Mount mount;
  private final String secretId;

  LoginServiceTest() {
    follower.commitElsewhere(
        new MountChange.Add(
            new Mount("auth/approle/", 0, AppRoleBinding.METHOD, Mount.Settings.UNSET)));
    mount = MountTable.get(leaderState(), "auth/approle/").orElseThrow();
    grant("old");
    SecretIdRequest singleUse = new SecretIdRequest(0, 1, ImmutableSortedMap.of());
    secretId = follower.succeed(appRoles.createSecretId(mount, WEB, singleUse)).secret();
  }

  private State leaderState() {
    return follower.leader.readableState();
  }

  private void grant(String policy) {
    TokenSettings tokens =
        new TokenSettings(ImmutableSortedSet.of(new PolicyName(policy)), true, 0, 0, 0, 0, 0);
    Role role = new Role(WEB, tokens, new AppRoleBinding("id", 0, 0), Annotations.NONE);
    follower.commitElsewhere(new LoginChange.PutRole(mount.id(), role));
  }

  private Issued logIn() {
    return resultOf(follower.run(ANONYMOUS, appRoles.login(mount, "id", secretId)));
  }

  @Test
  void a_login_whose_commit_goes_unnoticed_still_returns_its_token() {
    follower.script.add(
        proposal -> {
          follower.commit(proposal).orThrow();
          return new Result.Unknown();
        });

    Issued issued = logIn();

    assertThat(TokenTable.stored(leaderState(), Token.digestOf(issued.secret())))
        .contains(issued.token());
  }

  /** Starts one login more than can be verified, all waiting for the provider. Returns the last. */
  @CanIgnoreReturnValue
  private CompletableFuture<Outcome<Issued>> flood(Caller caller, Mount method) {
    Operation<Issued> login =
        appRoles
            .logins()
            .login(
                new LoginService.Attempt(method, "web", "forged"),
                context -> {
                  providerCalls.incrementAndGet();
                  return provider;
                })
            .afterBarrier();
    List<CompletableFuture<Outcome<Issued>>> outcomes =
        Stream.generate(
                () ->
                    new Request(
                        caller,
                        "TEST /",
                        Optional.empty(),
                        0,
                        Runnable::run,
                        follower.member.lease(caller)))
            .limit(MAX_VERIFICATIONS + 1)
            .map(request -> follower.member.serve(request, () -> login))
            .toList();
    follower.await(follower.time.after(Duration.ofSeconds(1)));
    return outcomes.get(MAX_VERIFICATIONS);
  }

  @Test
  void a_flood_delays_neither_other_addresses_nor_other_methods() {
    flood(new Caller("10.0.0.8", Optional.empty(), Optional.empty()), mount);
    flood(ANONYMOUS, new Mount("auth/other/", 999, mount.type(), mount.settings()));

    assertThat(logIn().secret()).isNotEmpty();
    assertThat(providerCalls).hasValue(2 * MAX_VERIFICATIONS);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_login_waits_for_its_turn_until_its_deadline(boolean isLate) {
    CompletableFuture<Outcome<Issued>> last = flood(ANONYMOUS, mount);

    follower.await(follower.time.after(Duration.ofSeconds(isLate ? 10 : 1)));
    provider.completeExceptionally(LoginError.LOGIN_FAILED.fault("It is forged."));

    ScriptedFollower.assertFails(
        follower.await(last), isLate ? LogError.OVERLOADED : LoginError.LOGIN_FAILED);
  }
}

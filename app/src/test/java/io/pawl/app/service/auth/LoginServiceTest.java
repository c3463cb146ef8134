// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.auth;

import static io.pawl.app.service.InMemoryMember.resultOf;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pawl.app.pipeline.Caller;
import io.pawl.app.pipeline.Operation;
import io.pawl.app.pipeline.Outcome;
import io.pawl.app.service.ScriptedFollower;
import io.pawl.app.service.auth.AppRoleService.SecretIdRequest;
import io.pawl.app.service.auth.TokenService.Issued;
import io.pawl.domain.Command;
import io.pawl.domain.Result;
import io.pawl.domain.State;
import io.pawl.domain.access.PolicyName;
import io.pawl.domain.access.Token;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.login.AppRoleBinding;
import io.pawl.domain.login.LoginChange;
import io.pawl.domain.login.Role;
import io.pawl.domain.login.RoleName;
import io.pawl.domain.login.TokenSettings;
import io.pawl.domain.mount.Mount;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Exact interleavings of a login with the rest of the cluster. */
final class LoginServiceTest {
  private static final RoleName WEB = new RoleName("web");
  private static final Caller ANONYMOUS =
      new Caller("10.0.0.7", Optional.empty(), Optional.empty());

  private final ScriptedFollower follower = new ScriptedFollower();
  private final AppRoleService appRoles = follower.member.appRoles;
  private final Mount mount;
  private final String secretId;

  LoginServiceTest() {
    follower.commitElsewhere(
        new Command.AddMount(
            new Mount("auth/approle/", 0, Mount.Type.APPROLE, Mount.Settings.UNSET)));
    mount = leaderState().mounts().get("auth/approle/").orElseThrow();
    grant("old");
    SecretIdRequest singleUse = new SecretIdRequest(0, 1, ImmutableSortedMap.of());
    secretId = follower.succeed(appRoles.createSecretId(mount, WEB, singleUse)).secret();
  }

  private State leaderState() {
    return new State(follower.leaderStore);
  }

  private void grant(String policy) {
    TokenSettings tokens =
        new TokenSettings(ImmutableSortedSet.of(new PolicyName(policy)), true, 0, 0, 0, 0, 0);
    Role role = new Role(WEB, tokens, new AppRoleBinding("id", 0, 0));
    follower.commitElsewhere(new Command.ChangeLogins(new LoginChange.PutRole(mount.id(), role)));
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

    assertThat(leaderState().tokens().stored(Token.digestOf(issued.secret())))
        .contains(issued.token());
  }

  @Test
  void a_login_that_races_with_a_change_to_its_role_gets_the_new_policies() {
    follower.script.add(
        proposal -> {
          grant("new");
          return follower.commit(proposal);
        });

    assertThat(logIn().token().identity().policies()).containsExactly(new PolicyName("new"));
  }

  @Test
  void a_limited_login_is_not_verified() {
    AtomicInteger verified = new AtomicInteger();
    Operation<Issued> login =
        appRoles
            .logins()
            .login(
                new LoginService.Attempt(mount, "web", "forged"),
                context -> {
                  verified.incrementAndGet();
                  return failedFuture(new Fault(Sentinel.LOGIN_FAILED, "It is forged."));
                })
            .afterBarrier();

    assertThat(Stream.generate(() -> follower.run(ANONYMOUS, login)).limit(20).toList())
        .allMatch(Outcome.Failure.class::isInstance);
    assertThat(verified).hasValue(10);
  }
}

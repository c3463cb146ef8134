// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.login.service;

import com.google.common.collect.MapMaker;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.api.error.LoginError;
import io.pawl.secrets.features.login.state.LoginConfig;
import io.pawl.secrets.features.login.state.LoginTable;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.features.login.state.TokenSettings;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.FairQueue;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.access.TokenService;
import io.pawl.secrets.server.service.access.TokenService.Issued;
import io.pawl.secrets.server.service.access.Warnings;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.Identity;
import io.pawl.secrets.server.state.policy.Memberships;
import io.pawl.secrets.server.state.policy.Person;
import io.pawl.secrets.server.state.token.Token;
import io.pawl.secrets.server.state.token.TokenSpec;
import io.pawl.secrets.server.state.token.TokenTable;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exchanges a credential for a token. Each login method supplies only the verification. */
public final class LoginService {
  private static final Logger LOG = LoggerFactory.getLogger(LoginService.class);

  private static final int MAX_USER_LENGTH = 256;

  /**
   * How many credentials of one address a method verifies at a time. Divided by the provider's
   * latency, it is the rate of logins that the clients behind one proxy share.
   */
  static final int MAX_VERIFICATIONS = 64;

  private final TokenService tokens;

  /**
   * By mount id, so that a slow provider delays no other method. Only its logins retain a queue.
   */
  private final ConcurrentMap<Long, FairQueue> queues = new MapMaker().weakValues().makeMap();

  /**
   * A login as the client sent it.
   *
   * @param role whatever selects the role, such as its name or its role ID
   */
  public record Attempt(Mount mount, String role, String credential) {
    public Role roleNamed(String name, Context context) {
      return RoleName.tryParse(name)
          .flatMap(valid -> LoginTable.role(context.state(), mount.id(), valid))
          .orElseThrow(
              () ->
                  LoginError.LOGIN_FAILED.fault(
                      "invalid role name: %s has no such role.", mount.path()));
    }

    public LoginConfig config(Context context) {
      return LoginTable.config(context.state(), mount.id())
          .orElseThrow(() -> LoginError.LOGIN_FAILED.fault("%s is not configured.", mount.path()));
    }

    /** Prefixes a user's name with the mount's, as Vault does. The result is safe to print. */
    public String displayName(String user) {
      String printable = AccessApi.printable(user);
      int length = Math.min(printable.codePointCount(0, printable.length()), MAX_USER_LENGTH);
      return Person.displayPrefix(mount.path())
          + printable.substring(0, printable.offsetByCodePoints(0, length));
    }

    /** Omits the credential. */
    @Override
    public String toString() {
      return "login at " + mount.path();
    }
  }

  /**
   * What a valid credential has established.
   *
   * @param person the principal, if it is a person rather than the role
   * @param groups as the identity provider names them
   * @param issuance the command that stores the token
   */
  public record Verified(
      Role role,
      Optional<String> person,
      String displayName,
      SortedMap<String, String> metadata,
      List<String> groups,
      Function<Token, Command> issuance) {}

  public LoginService(TokenService tokens) {
    this.tokens = tokens;
  }

  /**
   * Logs in. The token is only stored if its role and configuration have not changed since the
   * verifier started. Otherwise, the verifier runs again.
   *
   * @param verifier throws or fails with a {@link Fault} unless the credential is valid. Failures
   *     are not limited, so the credential must be impossible to guess (ADR 0061)
   */
  public Operation<Issued> login(
      Attempt attempt, Operation.Body<Context.Login, Verified> verifier) {
    String secret = tokens.generateSecret();
    Bytes digest = Token.digestOf(secret);
    return Operation.login(
            "login",
            context -> {
              // An earlier attempt may have succeeded unnoticed, and used up the credential.
              Optional<Token> earlier = TokenTable.stored(context.state(), digest);
              CompletableFuture<Token> token =
                  earlier.isPresent()
                      ? context
                          .loggedIn(earlier.get().identity())
                          .thenApply(audited -> earlier.get())
                      : context
                          .inTurn(queueOf(attempt.mount()), () -> verifier.run(context))
                          .thenCompose(
                              verified -> issue(digest, attempt.mount(), verified, context));
              return token.thenApply(
                  stored -> Issued.of(secret, stored, context).with(warnings(stored, context)));
            })
        .withResources(attempt.mount().path(), Token.accessorOf(digest));
  }

  /** Warns if a token lives shorter than its role says. */
  private static Warnings warnings(Token token, Context context) {
    TokenSpec.Login login = token.spec().login().orElseThrow();
    TokenSettings requested =
        LoginTable.role(context.unguardedState(), login.mountId(), new RoleName(login.role()))
            .map(Role::tokens)
            .orElse(TokenSettings.DEFAULT);
    return new Warnings().ifCapped(requested.ttl(), requested.period(), token.spec().lifetime());
  }

  private FairQueue queueOf(Mount method) {
    return queues.computeIfAbsent(method.id(), id -> new FairQueue(MAX_VERIFICATIONS));
  }

  private static CompletableFuture<Token> issue(
      Bytes digest, Mount mount, Verified verified, Context.Login context) {
    Optional<Memberships> memberships =
        Memberships.among(verified.groups(), mount.id(), context.unguardedState());
    if (memberships.isEmpty() && !verified.groups().isEmpty()) {
      LOG.info(
          "None of the {} groups that a login at {} claimed has an alias. If one should, compare the claim with `pawl group list`.",
          verified.groups().size(),
          mount.path());
    }
    Identity identity = identityOf(verified, mount, memberships, context.unguardedState());
    TokenSpec spec =
        verified
            .role()
            .tokenSpec(
                context.lookUpMount(mount), identity, verified.displayName(), verified.metadata());
    Token token = Token.issue(digest, spec, Optional.empty(), context.now());
    return context
        .loggedIn(spec.identity())
        .thenCompose(writer -> writer.proposeOrFail(verified.issuance().apply(token)))
        .thenApply(done -> token);
  }

  /** A credential can select a person and groups, but never a policy. */
  private static Identity identityOf(
      Verified verified, Mount mount, Optional<Memberships> groups, State state) {
    Identity role = verified.role().identity(mount);
    boolean mayOperate = groups.filter(it -> it.grantRootIn(state)).isPresent();
    Person person =
        new Person(verified.displayName(), role.name(), /* hasOwnRules= */ true, mayOperate);
    return new Identity(
        verified.person().orElse(role.name()),
        role.policies(),
        groups,
        verified.person().map(principal -> person));
  }
}

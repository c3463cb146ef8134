// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.oidc.service;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.toSet;

import com.google.common.base.Ascii;
import io.pawl.domain.machine.State;
import io.pawl.secrets.features.jwt.service.JwtLogin;
import io.pawl.secrets.features.login.state.LoginTable;
import io.pawl.secrets.features.login.state.Role;
import io.pawl.secrets.features.login.state.RoleName;
import io.pawl.secrets.features.oidc.state.OidcBinding;
import io.pawl.secrets.features.oidc.state.OidcConfig;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountTable;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives each redirect URI to one provider, which prevents mix-up attacks (RFC 9700, section 4.4).
 * If two shared one, a client could not tell whose code it has received, and Pawl would send it to
 * the other. The {@code iss} parameter is no substitute, because Vault's CLI drops it.
 */
public final class RedirectUris {
  /** Excludes the console, which has a path for each method, and checks it. */
  private static final Pattern LOOPBACK =
      Pattern.compile(
          "https?://(?:localhost|127(?:\\.\\d+){3}|\\[::1])((?::\\d+)?)(?:/(?!ui/).*)?");

  private static final String CONFLICT =
      "%s and %s have different providers, so they cannot both redirect to %s. Change the"
          + " allowed_redirect_uris of one, and select its port with `pawl login --port` or"
          + " `vault login port=`.";

  private RedirectUris() {}

  /** Checks the URIs that a role gains. A conflict that is already stored blocks no other edit. */
  public static CompletableFuture<?> checkRole(Mount method, Role role, Context context) {
    Set<String> added = new HashSet<>(urisOf(role));
    LoginTable.role(context.state(), method.id(), role.name())
        .ifPresent(old -> urisOf(old).forEach(added::remove));
    if (added.isEmpty()) {
      return completedFuture(null);
    }
    LoginTable.relyOnAll(context.state(), OidcBinding.METHOD);
    State state = context.unguardedState();
    return context
        .blocking(
            () ->
                issuerOf(method, state)
                    .flatMap(issuer -> conflict(method, issuer, added.stream(), state)))
        .thenAccept(RedirectUris::refuseWriteIf);
  }

  /** Checks the URIs of all roles, if the method gets a new provider. */
  static CompletableFuture<?> checkConfig(Mount method, OidcConfig config, Context context) {
    String issuer = config.issuer().url();
    if (issuerOf(method, context.state()).equals(Optional.of(issuer))) {
      return completedFuture(null);
    }
    LoginTable.relyOnAll(context.state(), OidcBinding.METHOD);
    State state = context.unguardedState();
    return context
        .blocking(() -> conflict(method, issuer, urisOf(method, state), state))
        .thenAccept(RedirectUris::refuseWriteIf);
  }

  /**
   * Checks a login, because a conflict may date from before cluster version 4. Nothing tells which
   * of the methods is the honest one, so neither can use the URI.
   */
  static CompletableFuture<?> checkLogin(
      Mount method, OidcConfig config, String uri, Context context) {
    State state = context.unguardedState();
    return context
        .blocking(() -> conflict(method, config.issuer().url(), Stream.of(uri), state))
        .thenAccept(JwtLogin::refuseIf);
  }

  private static void refuseWriteIf(Optional<String> conflict) {
    if (conflict.isPresent()) {
      throw new IllegalArgumentException(conflict.get());
    }
  }

  /** Describes how these URIs collide with those of another provider, if so. Scans the store. */
  private static Optional<String> conflict(
      Mount method, String issuer, Stream<String> uris, State state) {
    Set<String> receivers = uris.map(RedirectUris::receiverOf).collect(toSet());
    return MountTable.all(state).stream()
        .filter(other -> other.type().equals(OidcBinding.METHOD) && other.id() != method.id())
        .filter(other -> issuerOf(other, state).filter(not(issuer::equals)).isPresent())
        .flatMap(
            other ->
                urisOf(other, state)
                    .map(RedirectUris::receiverOf)
                    .filter(receivers::contains)
                    .map(shared -> CONFLICT.formatted(method.path(), other.path(), shared)))
        .findFirst();
  }

  private static Optional<String> issuerOf(Mount method, State state) {
    return LoginTable.config(state, method.id())
        .map(config -> ((OidcConfig) config).issuer().url());
  }

  private static Stream<String> urisOf(Mount method, State state) {
    return LoginTable.roleNames(state, method.id())
        .flatMap(name -> LoginTable.role(state, method.id(), new RoleName(name)).stream())
        .flatMap(role -> urisOf(role).stream());
  }

  private static List<String> urisOf(Role role) {
    return ((OidcBinding) role.binding()).redirectUris();
  }

  /** Identifies what receives a redirect. A CLI listens on its port at every loopback address. */
  private static String receiverOf(String redirectUri) {
    String uri = Ascii.toLowerCase(redirectUri).replaceFirst("\\?.*", "");
    Matcher loopback = LOOPBACK.matcher(uri);
    return loopback.matches() ? "localhost" + loopback.group(1) : uri;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.oidc.service;

import com.google.common.base.Ascii;
import io.pawl.app.api.error.LoginError;
import io.pawl.app.features.login.state.LoginTable;
import io.pawl.app.features.login.state.RoleName;
import io.pawl.app.features.oidc.state.OidcBinding;
import io.pawl.app.features.oidc.state.OidcConfig;
import io.pawl.app.server.pipeline.Context;
import io.pawl.app.server.state.mount.Mount;
import io.pawl.app.server.state.mount.MountTable;
import io.pawl.domain.machine.State;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives each redirect URI to one provider, which prevents mix-up attacks (RFC 9700, section 4.4).
 * If two shared one, a client could not tell whose code it has received, and Pawl would send it to
 * the other. The {@code iss} parameter is no substitute, because Vault's CLI drops it.
 */
final class RedirectOwners {
  /** The method that both CLIs use by default comes first, and then the oldest. */
  private static final Comparator<Mount> PRECEDENCE =
      Comparator.comparing((Mount method) -> !method.path().equals(Mount.AUTH + "oidc/"))
          .thenComparingLong(Mount::id);

  /** Excludes the console, which has a path for each method, and checks it. */
  private static final Pattern LOOPBACK =
      Pattern.compile(
          "https?://(?:localhost|127(?:\\.\\d+){3}|\\[::1])((?::\\d+)?)(?:/(?!ui/).*)?");

  private RedirectOwners() {}

  /** Fails if a method that has another provider, and takes precedence, allows the redirect URI. */
  static CompletableFuture<Void> require(
      Mount method, OidcConfig config, String redirectUri, Context context) {
    State state = context.unguardedState();
    return context
        .blocking(
            () ->
                MountTable.all(state).stream()
                    .filter(other -> PRECEDENCE.compare(other, method) < 0)
                    .filter(other -> hasAnotherProvider(other, config, state))
                    .filter(other -> allows(other, receiverOf(redirectUri), state))
                    .min(PRECEDENCE))
        .thenAccept(
            owner -> {
              if (owner.isPresent()) {
                throw LoginError.LOGIN_FAILED.fault(
                    "%s belongs to %s, which has another provider. Ask an operator to allow another"
                        + " redirect URI for %s, and select it with `pawl login --port` or"
                        + " `vault login port=`.",
                    redirectUri, owner.get().path(), method.path());
              }
            });
  }

  private static boolean hasAnotherProvider(Mount mount, OidcConfig config, State state) {
    return mount.type().equals(OidcBinding.METHOD)
        && LoginTable.config(state, mount.id())
            .filter(other -> !((OidcConfig) other).issuer().url().equals(config.issuer().url()))
            .isPresent();
  }

  private static boolean allows(Mount method, String receiver, State state) {
    return LoginTable.roleNames(state, method.id())
        .flatMap(name -> LoginTable.role(state, method.id(), new RoleName(name)).stream())
        .flatMap(role -> ((OidcBinding) role.binding()).redirectUris().stream())
        .anyMatch(uri -> receiverOf(uri).equals(receiver));
  }

  /** Identifies what receives a redirect. A CLI listens on its port at every loopback address. */
  private static String receiverOf(String redirectUri) {
    String uri = Ascii.toLowerCase(redirectUri).replaceFirst("\\?.*", "");
    Matcher loopback = LOOPBACK.matcher(uri);
    return loopback.matches() ? "localhost" + loopback.group(1) : uri;
  }
}

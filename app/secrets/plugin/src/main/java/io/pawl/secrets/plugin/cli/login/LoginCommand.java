// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.cli.login;

import io.pawl.app.cli.command.Console;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.secrets.api.error.LoginError;
import io.pawl.secrets.client.Login;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.client.VaultApiClient;
import io.pawl.secrets.plugin.cli.command.MountPaths;
import io.pawl.secrets.plugin.cli.command.SavedToken;
import io.pawl.secrets.plugin.cli.command.SecretStoreCommand;
import io.pawl.secrets.plugin.cli.command.ValueInput;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Exchanges a credential for a token. No secret is ever an argument. */
@Command(
    description = {
      "Log in, and save the token for later commands.",
      "OIDC opens a browser. The other methods read a token, a secret ID or a JWT from the input."
    },
    footer = "pawl login")
public final class LoginCommand extends SecretStoreCommand {
  private static final Duration BROWSER_TIMEOUT = Duration.ofMinutes(5);

  @Parameters(
      arity = "0..1",
      paramLabel = "METHOD",
      description = "oidc, token, approle, jwt or kubernetes. Default: oidc.")
  private String method = "oidc";

  @Option(
      names = "--path",
      paramLabel = "PATH",
      description = "Path of the method below auth/. Default: METHOD.")
  private @Nullable String path;

  @Option(
      names = "--role",
      paramLabel = "ROLE",
      description = "Role, or for AppRole its role ID. Default: the method's default_role.")
  private String role = "";

  @Option(names = "--no-browser", description = "Only print the provider's URL.")
  private boolean noBrowser;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "Port of the redirect URI, which the role must allow. Default: 8250.")
  private int port = 8250;

  @Option(names = "--print", description = "Print the token instead of saving it.")
  private boolean print;

  @Mixin private final ValueInput input = new ValueInput();

  private record LoggedIn(Optional<String> token) {
    @Override
    public String toString() {
      return token.orElse("Logged in. Run `pawl status` for details.");
    }
  }

  @Override
  protected boolean usesToken() {
    return false;
  }

  @Override
  protected Stream<LoggedIn> run(PawlClient pawl, Console console) throws IOException {
    if (print) {
      return Stream.of(new LoggedIn(Optional.of(obtainToken(pawl, console))));
    }
    SavedToken saved = savedToken(console);
    // A login can use up its credential, so fail before it if the token could not be saved.
    saved.checkWritable();
    saved.save(obtainToken(pawl, console));
    if (hasExplicitCredential()) {
      console.warn("To use the saved token, unset PAWL_TOKEN, PAWL_TLS_CERT and PAWL_TLS_KEY.");
    }
    return Stream.of(new LoggedIn(Optional.empty()));
  }

  private String obtainToken(PawlClient pawl, Console console) {
    VaultApiClient api = pawl.vaultApi().warningTo(console::warn);
    return switch (method) {
      case "oidc" -> signIn(api, console);
      case "token" -> verify(input.readSecret(console, "Token"));
      case "approle" -> logIn(api, Login.appRole(roleId(), input.readSecret(console, "Secret ID")));
      case "jwt", "kubernetes" ->
          logIn(api, Login.jwt(role, () -> input.readSecret(console, "JWT")));
      // The argument is not quoted, because Vault's CLI takes a token in its place.
      default -> throw usageError("METHOD must be oidc, token, approle, jwt or kubernetes.");
    };
  }

  private String methodPath() {
    return path == null ? method : MountPaths.loginMethod(path);
  }

  private String roleId() {
    if (role.isEmpty()) {
      throw usageError("AppRole needs --role with the role ID, which `pawl role id` prints.");
    }
    return role;
  }

  private String verify(String token) {
    try (PawlClient pawl = connect(Optional.of(token))) {
      var unused = pawl.cluster().status();
      return token;
    }
  }

  private String logIn(VaultApiClient api, Login login) {
    return api.logIn(login.at(methodPath())).string("client_token");
  }

  /**
   * Signs in through a browser, and returns the token. The client nonce never passes through the
   * browser, so a stolen redirect cannot finish the login.
   */
  private String signIn(VaultApiClient api, Console console) {
    String nonce = UUID.randomUUID().toString();
    URI url = startFlow(api, nonce);
    try (RedirectListener listener = new RedirectListener(port, url)) {
      console.warn("Sign in at " + url);
      // Open only HTTPS URLs, because another scheme could launch an arbitrary application.
      if (!noBrowser && "https".equals(url.getScheme())) {
        openBrowser(url, console);
      }
      Map<String, String> parameters = new HashMap<>(listener.await(BROWSER_TIMEOUT));
      parameters.put("client_nonce", nonce);
      return finishFlow(api, parameters);
    }
  }

  private String finishFlow(VaultApiClient api, Map<String, String> parameters) {
    try {
      return api.oidcCallback("auth/" + methodPath() + "/oidc/callback", parameters)
          .string("client_token");
    } catch (Fault e) {
      throw e.sentinel() == CoreError.OUTCOME_UNKNOWN
          ? LoginError.LOGIN_FAILED.fault(e, "The response was lost. Run `pawl login` again.")
          : e;
    }
  }

  private URI startFlow(VaultApiClient api, String nonce) {
    Map<String, String> request =
        Map.of(
            "role",
            role,
            "redirect_uri",
            RedirectListener.redirectUri(port),
            "client_nonce",
            nonce);
    return URI.create(
        api.query("auth/" + methodPath() + "/oidc/auth_url", request).string("auth_url"));
  }

  private static void openBrowser(URI url, Console console) {
    String opener = System.getProperty("os.name", "").startsWith("Mac") ? "open" : "xdg-open";
    try {
      new ProcessBuilder(opener, url.toString())
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException e) {
      console.warn("Cannot run %s. Open the URL in a browser on this machine.".formatted(opener));
    }
  }
}

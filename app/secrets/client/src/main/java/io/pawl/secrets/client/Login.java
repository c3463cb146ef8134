// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import com.google.common.base.CharMatcher;
import io.pawl.domain.fault.RequestError;
import io.pawl.operator.Call;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;

/** An application's credential for a login method. See {@link ClientSettings#withLogin}. */
public final class Login {
  private static final Path SERVICE_ACCOUNT_TOKEN =
      Path.of("/var/run/secrets/kubernetes.io/serviceaccount/token");

  private final String mount;
  private final Supplier<Map<String, String>> fields;

  private Login(String mount, Supplier<Map<String, String>> fields) {
    this.mount = mount;
    this.fields = fields;
  }

  /** Logs in at {@code auth/approle}. Each login counts as one use of the secret ID. */
  public static Login appRole(String roleId, String secretId) {
    Map<String, String> fields = Map.of("role_id", roleId, "secret_id", secretId);
    return new Login("approle", () -> fields);
  }

  /** Logs in at {@code auth/kubernetes} with the token of the pod's service account. */
  public static Login kubernetes(String role) {
    return kubernetes(role, SERVICE_ACCOUNT_TOKEN);
  }

  /**
   * Logs in at {@code auth/kubernetes} with a projected service account token.
   *
   * @param tokenFile read for each login, because the kubelet rotates it
   */
  public static Login kubernetes(String role, Path tokenFile) {
    return jwt(role, () -> readToken(tokenFile)).at("kubernetes");
  }

  /**
   * Logs in at {@code auth/jwt}.
   *
   * @param jwt called for each login, on any thread
   */
  public static Login jwt(String role, Supplier<String> jwt) {
    return new Login("jwt", () -> Map.of("role", role, "jwt", jwt.get()));
  }

  /** Returns this login for a method at another path, such as {@code ci} for {@code auth/ci}. */
  public Login at(String path) {
    return new Login(CharMatcher.is('/').trimFrom(path), fields);
  }

  Call request() {
    return Calls.vaultPost("auth/" + mount + "/login", fields.get());
  }

  private static String readToken(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw RequestError.FILE_UNREADABLE.fault(
          e, "Cannot read the service account token %s.", file);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.kek;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.domain.markdown.Page;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// A real Vault server, from the `vault` on the PATH. It stores its keys and tokens in files, so
/// that they survive a kill. Pawl reaches it over TLS, and Vault's CLI over plain HTTP.
public final class Vault implements AutoCloseable {
  /// The file to which the guide's commands write a node's token.
  public static final String GUIDE_TOKEN = "kek-token";

  private static final String CONFIGURATION =
      """
      disable_mlock = true
      storage "file" { path = "storage" }
      listener "tcp" {
        address = "127.0.0.1:%s"
        tls_disable = true
      }
      listener "tcp" {
        address = "127.0.0.1:%s"
        tls_cert_file = "%s"
        tls_key_file = "%s"
      }
      """;

  private final int httpPort = PortRange.OF_THIS_JVM.next();
  private final int httpsPort = PortRange.OF_THIS_JVM.next();
  private final Path home;
  private final TestCa ca;

  private Process server;
  private Credentials credentials = new Credentials(List.of(), "");

  /// The output of `vault operator init`.
  private record Credentials(List<String> unsealKeysHex, String rootToken) {}

  /// Starts an empty, unsealed Vault, with its files in a new directory.
  public Vault(Path home) throws IOException {
    this.home = Files.createDirectory(home);
    this.ca = new TestCa(home, "ca");
    TlsFiles tls = ca.issueForServer("vault");
    Files.writeString(
        home.resolve("vault.hcl"),
        CONFIGURATION.formatted(httpPort, httpsPort, tls.certificate(), tls.key()));
    this.server = launch();
    try {
      awaitListening();
      String json = run("vault operator init -key-shares=1 -key-threshold=1 -format=json");
      credentials = Json.readResponse(json.getBytes(UTF_8), Credentials.class);
      unseal();
    } catch (RuntimeException | AssertionError e) {
      kill();
      throw e;
    }
  }

  /// Runs the guide's commands, which create the transit key `pawl` and a token for it.
  public void followGuide() {
    run(Page.read(Path.of("docs/guides/kek.md")).commandsWith("vault secrets enable transit"));
  }

  /// Returns the variables that point Vault's CLI at this server, with the root token.
  public Map<String, String> environment() {
    return Map.of(
        "VAULT_ADDR", "http://127.0.0.1:" + httpPort, "VAULT_TOKEN", credentials.rootToken());
  }

  /// Returns the locator of a transit key, given the name of a token file.
  public String locator(String key, String tokenFile) {
    return "https://127.0.0.1:%s/v1/transit/keys/%s?token-file=%s&ca-file=%s"
        .formatted(httpsPort, key, home.resolve(tokenFile), ca.file());
  }

  /// Creates a token and returns it. Replaces the token file atomically, as Vault Agent does.
  @CanIgnoreReturnValue
  String issueToken(String tokenFile, String options) throws IOException {
    String token = run("vault token create -field=token " + options).strip();
    Path next = Files.createTempFile(home, "token", ""); // Only its owner can read it.
    Files.writeString(next, token);
    Files.move(next, home.resolve(tokenFile), ATOMIC_MOVE);
    return token;
  }

  /// Runs a script that must succeed, in the [#environment], and returns its output.
  @CanIgnoreReturnValue
  String run(String script) {
    Process shell = start(script, "script.log");
    int exitCode = Deadline.join(shell.onExit()).exitValue();
    String output = read("script.log");
    assertThat(exitCode).as("%s: %s", script, output).isZero();
    return output;
  }

  /// Suspends the server, which then accepts connections but never responds.
  public void pause() {
    run("kill -STOP " + server.pid());
  }

  public void kill() {
    Deadline.join(server.destroyForcibly().onExit());
  }

  /// Kills the server and starts it again. It is then sealed.
  public void restart() {
    kill();
    server = launch();
    awaitListening();
  }

  public void unseal() {
    run("vault operator unseal " + credentials.unsealKeysHex().get(0));
  }

  private Process launch() {
    return start("exec vault server -config=vault.hcl", "server.log");
  }

  private void awaitListening() {
    Deadline.await(
        () -> "Vault has started: " + read("server.log"),
        () -> {
          assertThat(server.isAlive()).as(() -> "Vault has exited: " + read("server.log")).isTrue();
          return read("server.log").contains("Vault server started");
        });
  }

  private Process start(String script, String log) {
    ProcessBuilder bash =
        new ProcessBuilder("bash", "-e", "-c", script)
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(home.resolve(log).toFile());
    // Hides the developer's own settings and saved token.
    bash.environment().keySet().removeIf(name -> name.startsWith("VAULT_"));
    bash.environment().put("HOME", home.toString());
    bash.environment().putAll(environment());
    try {
      return bash.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String read(String log) {
    try {
      return Files.readString(home.resolve(log));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    kill();
  }
}

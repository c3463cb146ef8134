// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.cli.Shell;
import io.pawl.app.docs.Guide;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.PawlKeyService;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A real Vault with TLS and file storage, so that its keys and tokens survive a kill. */
final class VaultKeyService implements AutoCloseable {
  private final Path home;
  private final String url;
  private final Path ca;
  private final String unsealKey;
  private final Shell shell;
  private Shell.Job process;

  private record Initialized(List<String> unsealKeysHex, String rootToken) {}

  /** Starts Vault, and sets it up with the commands in docs/guides/kek.md. */
  VaultKeyService(Path home) throws IOException {
    this.home = Files.createDirectories(home);
    String address = "127.0.0.1:" + TestHttpClient.freePort();
    TestCa authority = new TestCa(home, "ca");
    TlsFiles tls = authority.issueForServer("vault");
    Files.writeString(
        home.resolve("vault.hcl"),
        """
        disable_mlock = true
        storage "file" { path = "storage" }
        listener "tcp" {
          address = "%s"
          tls_cert_file = "%s"
          tls_key_file = "%s"
        }
        """
            .formatted(address, tls.certificate(), tls.key()));
    url = "https://" + address;
    ca = authority.file();
    process = launch(home);
    String keys =
        new Servers.Server(url, ca, "")
            .shell(home)
            .run("vault operator init -key-shares=1 -key-threshold=1 -format=json");
    Initialized initialized =
        Json.readResponse(keys.getBytes(StandardCharsets.UTF_8), Initialized.class);
    unsealKey = initialized.unsealKeysHex().get(0);
    shell = new Servers.Server(url, ca, initialized.rootToken()).shell(home);
    unseal();
    shell.run("set -e\n" + documentedSetup() + "vault write -f transit/keys/another");
  }

  private static Shell.Job launch(Path home) {
    Shell.Job job = new Shell(home, Map.of()).start("exec vault server -config=vault.hcl");
    Deadline.await(job::output, () -> job.output().contains("Vault server started"));
    return job;
  }

  private static String documentedSetup() {
    return Guide.of("docs/guides/kek.md", "A key service").steps().get(0).commands();
  }

  /** A shell with Vault's root token. */
  Shell shell() {
    return shell;
  }

  /** Returns the value of {@code --kek} for a key and a token file in Vault's directory. */
  String locator(String key, String tokenFile) {
    return "%s/v1/transit/keys/%s?token-file=%s&ca-file=%s"
        .formatted(url, key, home.resolve(tokenFile), ca);
  }

  /** Writes a new token to a file, and returns it. */
  @CanIgnoreReturnValue
  String issueToken(String file, String options) throws IOException {
    String token = shell.run("vault token create -field=token " + options).strip();
    PawlKeyService.writeToken(home.resolve(file), token);
    return token;
  }

  void signal(String name) {
    shell.run("kill -%s %s".formatted(name, process.process().pid()));
  }

  /** Kills Vault and starts it again, sealed. */
  void restart() {
    process.close();
    process = launch(home);
  }

  void unseal() {
    shell.run("vault operator unseal " + unsealKey);
  }

  @Override
  public void close() {
    process.close();
  }
}

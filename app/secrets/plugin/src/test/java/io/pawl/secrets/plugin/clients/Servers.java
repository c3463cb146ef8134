// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.clients;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pawl.app.cli.Shell;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.support.TypeBasedParameterResolver;

/**
 * A three-member Pawl cluster and a real Vault, both with TLS. All test classes share them, so each
 * test uses paths of its own.
 */
final class Servers implements AutoCloseable {
  private final Path directory = Files.createTempDirectory("pawl-clients");
  private final TestCluster cluster;
  private final Shell.Job vaultProcess;
  private final Server pawl;
  private final Server vault;

  /** Passes the servers to a test's constructor, and stops them after the last test. */
  static final class Shared extends TypeBasedParameterResolver<Servers> {
    @Override
    public Servers resolveParameter(ParameterContext parameter, ExtensionContext context) {
      return context
          .getRoot()
          .getStore(ExtensionContext.Namespace.GLOBAL)
          .getOrComputeIfAbsent(Servers.class);
    }
  }

  /** How to reach a server with a root token. */
  record Server(String url, Path ca, String token) {
    /** Returns a shell in which Vault's clients and {@code pawl} talk to this server. */
    Shell shell(Path home) {
      Map<String, String> environment = new HashMap<>();
      environment.putAll(Map.of("VAULT_ADDR", url, "VAULT_CACERT", ca.toString()));
      environment.putAll(Map.of("PAWL_ADDR", url, "PAWL_TLS_CA", ca.toString()));
      environment.putAll(Map.of("VAULT_TOKEN", token, "PAWL_TOKEN", token));
      // The vault CLI keeps its token in the home directory.
      environment.put("HOME", home.toString());
      environment.put("TF_CLI_ARGS", "-no-color");
      return new Shell(home, environment);
    }
  }

  private record Created(Auth auth) {}

  private record Auth(String clientToken) {}

  Servers() throws IOException {
    cluster = new TestCluster(directory, TestCluster.Kind.TLS, "rocksdb", "mvstore", "rocksdb");
    TestHttpClient follower = cluster.node((cluster.leader() + 1) % cluster.size()).http();
    pawl = new Server(follower.url(), cluster.memberCa().file(), createRootToken(follower));

    Path home = Files.createDirectory(directory.resolve("vault"));
    String address = "127.0.0.1:" + TestHttpClient.freePort();
    vault = new Server("https://" + address, home.resolve("vault-ca.pem"), "vault-root-token");
    vaultProcess =
        new Shell(home, Map.of())
            .start(
                "vault server -dev -dev-tls -dev-tls-cert-dir=. -dev-no-store-token"
                    + " -dev-root-token-id=%s -dev-listen-address=%s"
                        .formatted(vault.token(), address));
    Deadline.await(
        () -> "Vault is up: " + vaultProcess.output(),
        () -> vaultProcess.output().contains("Root Token:"));
  }

  static String createRootToken(TestHttpClient operator) {
    String created = operator.send("POST", "/v1/auth/token/create", "").body();
    return Json.readResponse(created.getBytes(StandardCharsets.UTF_8), Created.class)
        .auth()
        .clientToken();
  }

  /** A follower, so that every write is relayed to the leader. */
  Server pawl() {
    return pawl;
  }

  Server vault() {
    return vault;
  }

  /** The CA whose certificates Pawl accepts from clients. */
  TestCa clientCa() {
    return cluster.clientCa();
  }

  @Override
  public void close() throws IOException {
    vaultProcess.close();
    cluster.close();
    MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
  }
}

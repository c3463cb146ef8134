// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.browser;

import io.pawl.app.cli.Shell;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** A real Keycloak with TLS, and the realm in {@code shop-realm.json}. */
final class Keycloak implements AutoCloseable {
  static final String CLIENT_SECRET = "s3cret:with+reserved/characters";

  private static final String INSTALL =
      """
      set -e
      tar -xf "$MODULE/target/dependency/keycloak-quarkus-dist.tar.gz" --strip-components=1
      mkdir -p data/import
      cp "$MODULE/src/test/resources/shop-realm.json" data/import
      """;

  private final int port = TestHttpClient.freePort();
  private final TestCa ca;
  private final Shell.Job server;

  Keycloak(Path home, String consoleUrl) {
    ca = new TestCa(home, "keycloak-ca");
    TlsFiles tls = ca.issueForServer("keycloak");
    Map<String, String> environment = new HashMap<>();
    environment.put("MODULE", Path.of("").toAbsolutePath().toString());
    environment.put("CLIENT_SECRET", CLIENT_SECRET);
    environment.put("CONSOLE_URL", consoleUrl);
    environment.put("JAVA_OPTS", "-Xmx768m -XX:+UseSerialGC -XX:TieredStopAtLevel=1");
    environment.put("KC_HTTP_HOST", "127.0.0.1");
    environment.put("KC_HTTPS_PORT", Integer.toString(port));
    environment.put("KC_HTTPS_CERTIFICATE_FILE", tls.certificate().toString());
    environment.put("KC_HTTPS_CERTIFICATE_KEY_FILE", tls.key().toString());
    Shell shell = new Shell(home, environment);
    shell.run(INSTALL);
    server = shell.start("bin/kc.sh start --import-realm --cache=local --hostname-strict=false");
    // Creating the database takes longer than a test's usual deadline.
    shell.run(
        "until grep -q 'Listening on' '%1$s'; do kill -0 %2$s || { cat '%1$s'; exit 1; }; sleep 0.5; done"
            .formatted(server.log(), server.process().pid()));
  }

  String issuer() {
    return "https://127.0.0.1:%s/realms/shop".formatted(port);
  }

  Path ca() {
    return ca.file();
  }

  @Override
  public void close() {
    server.close();
  }
}

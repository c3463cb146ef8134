// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.kek.KekLocation;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** A Pawl node that serves as the key service of other nodes. */
public final class PawlKeyService implements AutoCloseable {
  private final Path directory;
  private final TestNode node;
  private final String token;

  public PawlKeyService(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
    node = new TestNode(directory);
    node.engine = "mvstore";
    node.start();
    post("/v1/sys/mounts/transit", "{\"type\": \"transit\"}");
    post("/v1/transit/keys/pawl", "");
    post("/v1/transit/keys/another", "");
    post(
        "/v1/sys/policies/acl/principal:kek",
        "{\"policy\": \"path \\\"transit/*\\\" { capabilities = [\\\"update\\\"] }\"}");
    token = node.http().createToken("kek").token();
  }

  private void post(String path, String body) {
    HttpResponse<String> response = node.http().send("POST", path, body);
    assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
  }

  /** Returns a key for a client with a token file of its own, which {@link #admit} writes. */
  public KekLocation key(String name, String client) {
    return keyAt(node.http().url(), name, client);
  }

  /** Like {@link #key}, for a client that connects through a proxy. */
  public KekLocation keyAt(String url, String name, String client) {
    return KekLocation.parse(
        "%s/v1/transit/keys/%s?token-file=%s".formatted(url, name, directory.resolve(client)));
  }

  public TestHttpClient http() {
    return node.http();
  }

  public void admit(String client) throws IOException {
    writeToken(directory.resolve(client), token);
  }

  public void lockOut(String client) throws IOException {
    writeToken(directory.resolve(client), token + "x");
  }

  /** Replaces a token file atomically, as Vault Agent does. */
  public static void writeToken(Path file, String token) throws IOException {
    Path next = Files.writeString(Files.createTempFile(file.getParent(), "token", ""), token);
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void close() {
    node.close();
  }
}

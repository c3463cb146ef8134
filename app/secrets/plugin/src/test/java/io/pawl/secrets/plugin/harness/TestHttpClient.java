// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.harness.MemberClient;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.client.ClientSettings;
import io.pawl.secrets.client.PawlClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Adds the secret store's requests to a {@link MemberClient}. */
public final class TestHttpClient extends MemberClient {

  /**
   * @param tls null to connect without TLS
   */
  public TestHttpClient(int port, @Nullable SSLContext tls) {
    super(port, tls);
  }

  private TestHttpClient(TestHttpClient original, Duration timeout) {
    super(original, timeout);
  }

  @Override
  public TestHttpClient withTimeout(Duration newTimeout) {
    return new TestHttpClient(this, newTimeout);
  }

  /** Returns an unused local port. */
  public static int freePort() {
    return PortRange.OF_THIS_JVM.next();
  }

  /** Returns a {@link PawlClient} for the same node, which keeps trying until the timeout. */
  public PawlClient pawlClient() {
    return pawlClientFor(this);
  }

  /** Like {@link #pawlClient}, for any client of a secret store's node. */
  public static PawlClient pawlClientFor(MemberClient node) {
    ClientSettings settings =
        node.tls()
            .map(tls -> ClientSettings.of(node.url(), tls))
            .orElseGet(() -> ClientSettings.of(node.url()));
    return PawlClient.connect(settings.withTimeout(node.timeout()));
  }

  /**
   * Sends a request once.
   *
   * @param headers alternating names and values
   */
  public HttpResponse<String> send(String method, String target, String body, String... headers) {
    return send(method, target, body, BodyHandlers.ofString(), headers);
  }

  /** Sends a request once. If the response is a stream, closes it after the headers. */
  public HttpResponse<?> open(String method, String target, String body, String... headers)
      throws IOException {
    HttpResponse<InputStream> response =
        send(method, target, body, BodyHandlers.ofInputStream(), headers);
    try (InputStream in = response.body()) {

      if (response.headers().firstValue("Transfer-Encoding").isEmpty()) {
        in.readAllBytes();
      }
    }
    return response;
  }

  private <T> HttpResponse<T> send(
      String method,
      String target,
      String body,
      HttpResponse.BodyHandler<T> handler,
      String... headers) {

    try {
      return client.send(request(method, target, body, headers), handler);
    } catch (HttpTimeoutException e) {
      throw Deadline.expired("%s responds to %s %s".formatted(url(), method, target));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  public HttpResponse<String> get(String target) {
    return send("GET", target, "");
  }

  public HttpResponse<String> put(String name, String content, String... headers) {
    return send("PUT", "/v1/values/" + name, content, headers);
  }

  /** As an operator, issues a token to a principal and lets it write under its own name. */
  public AccessApi.CreateTokenResponse createToken(String principal) {
    String request =
        Json.write(
            new AccessApi.CreateTokenRequest(principal, false, Optional.empty(), Optional.empty()));
    AccessApi.CreateTokenResponse token =
        Json.read(send("POST", "/v1/tokens", request).body(), AccessApi.CreateTokenResponse.class);
    String grant = Json.write(new AccessApi.Grant(Level.WRITE, principal + "/"));
    assertThat(send("POST", "/v1/access/" + principal, grant).statusCode()).isEqualTo(200);
    return token;
  }

  /** Returns the status that the node reports for itself. */
  public MemberApi.MemberReport status() {
    return Json.readResponse(
        get("/v1/status").body().getBytes(StandardCharsets.UTF_8), MemberApi.MemberReport.class);
  }

  /** Returns the member list as this node sees it. */
  public List<MemberApi.MemberReport> members() {
    return Json.readResponse(
            get("/v1/members").body().getBytes(StandardCharsets.UTF_8), MemberApi.MemberList.class)
        .members();
  }

  /** Returns why the node is not ready, or an empty string if it is ready. */
  public String notReadyReason() {
    try {
      HttpResponse<String> ready = get("/readyz");
      return ready.statusCode() == 200 ? "" : ready.body();
    } catch (UncheckedIOException unreachable) {
      return unreachable.toString();
    }
  }

  /** Returns whether the node passes its liveness probe. */
  public boolean isUp() {
    try {
      return get("/healthz").statusCode() == 200;
    } catch (UncheckedIOException unreachable) {
      return false;
    }
  }

  public void awaitReady() {
    Deadline.await(
        () -> url() + " is ready: " + notReadyReason(), () -> notReadyReason().isEmpty());
  }

  public void awaitNotReady(String reason) {
    Deadline.await(
        () -> "%s reports %s: %s".formatted(url(), reason, notReadyReason()),
        () -> notReadyReason().contains(reason));
  }

  public Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port());
    socket.setSoTimeout(Deadline.TIMEOUT_MILLIS);
    return socket;
  }

  /** Sends a request verbatim, and returns all that the node sends until it disconnects. */
  public String sendRaw(String request) throws IOException {
    try (Socket socket = connect()) {
      socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}

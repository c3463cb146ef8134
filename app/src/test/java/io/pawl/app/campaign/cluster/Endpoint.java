// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.campaign.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.api.ClusterApi;
import io.pawl.app.api.json.Json;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The client API of one member. Requests are sent once, and getting no response is not an error.
 */
public record Endpoint(HttpClient client, String url, Duration timeout) {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

  /**
   * The outcome of a request.
   *
   * @param status 0 if there was no response, in which case the body says why
   */
  public record Response(int status, String body, HttpHeaders headers) {
    private static Response none(Throwable cause) {
      return new Response(0, cause.toString(), HttpHeaders.of(Map.of(), (name, value) -> true));
    }

    public boolean isSuccess() {
      return status / 100 == 2;
    }

    /** Whether the member could not serve the request, so that the response proves nothing. */
    public boolean isUnavailable() {
      return status == 0 || status == 429 || status == 503 || status == 507;
    }

    public String header(String name) {
      return headers.firstValue(name).orElseThrow();
    }

    public <T extends Record> T as(Class<T> type) {
      assertThat(isSuccess()).as("%s is a success", this).isTrue();
      return Json.readResponse(body.getBytes(UTF_8), type);
    }

    @Override
    public String toString() {
      return status + " " + body.strip();
    }
  }

  public Endpoint(HttpClient client, String url) {
    this(client, url, DEFAULT_TIMEOUT);
  }

  public Endpoint withTimeout(Duration newTimeout) {
    return new Endpoint(client, url, newTimeout);
  }

  /**
   * Sends a request.
   *
   * @param headers alternating names and values
   */
  public CompletableFuture<Response> sendAsync(
      String method, String target, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url + target))
            .timeout(timeout)
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client
        .sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
        .thenApply(it -> new Response(it.statusCode(), it.body(), it.headers()))
        // The request's own timeout does not cover the body.
        .orTimeout(2 * timeout.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionally(Response::none);
  }

  /** Sends a request and waits for the outcome. Fails if the member reports a bug. */
  public Response send(String method, String target, String body, String... headers) {
    Response response = sendAsync(method, target, body, headers).join();
    assertThat(response.status())
        .as("%s %s%s: %s", method, url, target, response)
        .isNotEqualTo(500);
    return response;
  }

  public Response get(String target, String... headers) {
    return send("GET", target, "", headers);
  }

  /** Sends a request that is safe to repeat, until the member is available to serve it. */
  public Response sendUntilServed(String method, String target, String body, String... headers) {
    AtomicReference<Response> last = new AtomicReference<>();
    Await.until(
        () -> "%s serves %s %s: %s".formatted(url, method, target, last),
        () -> !last.updateAndGet(previous -> send(method, target, body, headers)).isUnavailable());
    return requireNonNull(last.get());
  }

  /** Returns the status that the member reports, or empty if it reports none. */
  public Optional<ClusterApi.Member> status() {
    return Optional.of(get("/v1/status"))
        .filter(Response::isSuccess)
        .map(response -> response.as(ClusterApi.Member.class));
  }

  @Override
  public String toString() {
    return url;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Sentinel;
import io.pawl.operator.ScriptedMember;
import io.pawl.operator.ScriptedMember.Script;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.KvError;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** When a client renews its token, and when it logs in again. */
@Timeout(60)
final class SessionTest {
  /** The last segment of each request's path, and its authorization. */
  private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();

  private final Queue<Script> responses = new ConcurrentLinkedQueue<>();
  private final ScriptedMember member = ScriptedMember.start(this::respond);
  private final PawlClient pawl =
      PawlClient.connect(
          ClientSettings.of(member.address()).withLogin(Login.appRole("role", "secret")));

  @AfterEach
  void stop() {
    pawl.close();
    member.close();
  }

  private void respond(HttpExchange request) throws IOException {
    String path = request.getRequestURI().getPath();
    requests.add(
        path.substring(path.lastIndexOf('/') + 1)
            + " "
            + request.getRequestHeaders().getOrDefault("Authorization", List.of()));
    responses.remove().respond(request);
  }

  private void respondWith(Script... scripts) {
    Collections.addAll(responses, scripts);
  }

  private static Script lease(String token, int ttl) {
    return request ->
        ScriptedMember.json(
            request,
            200,
            Json.write(Map.of("auth", Map.of("client_token", token, "lease_duration", ttl))));
  }

  private static Script problem(int status, Sentinel sentinel) {
    return request -> ScriptedMember.problem(request, status, sentinel);
  }

  private void awaitRequests(String... expected) throws InterruptedException {
    for (String request : expected) {
      assertThat(requests.take()).isEqualTo(request);
    }
  }

  @Test
  void an_idle_client_renews_its_token_until_that_is_refused_or_cut_short()
      throws InterruptedException {
    respondWith(
        lease("a", 1),
        problem(500, CoreError.INTERNAL_ERROR),
        lease("a", 1),
        problem(400, AccessError.TOKEN_NOT_RENEWABLE),
        lease("b", 1),
        lease("b", 0),
        lease("c", 3600));

    var unused = pawl.watch("secret/"); // Reads the revision, which needs no scripted response.

    awaitRequests(
        "login []", "renew-self [Bearer a]", "renew-self [Bearer a]", "renew-self [Bearer a]");
    awaitRequests("login []", "renew-self [Bearer b]");
    awaitRequests("login []");
  }

  @Test
  void concurrent_requests_share_one_login() {
    respondWith(lease("a", 3600));
    responses.addAll(Collections.nCopies(4, problem(404, KvError.VALUE_UNKNOWN)));

    Stream.generate(
            () ->
                CompletableFuture.supplyAsync(
                    () -> pawl.get("secret/db"), task -> new Thread(task).start()))
        .limit(4)
        .toList()
        .forEach(CompletableFuture::join);

    assertThat(requests).containsOnlyOnce("login []");
  }

  @Test
  void a_request_logs_in_again_only_once() {
    assertOneMoreLogin("db", () -> pawl.put("secret/db", "s3cret"));
  }

  @Test
  void a_watch_logs_in_again_only_once() {
    assertOneMoreLogin("changes", () -> assertThat(pawl.watch("secret/", 0).findFirst()).isEmpty());
  }

  private void assertOneMoreLogin(String path, ThrowingCallable call) {
    Script rejection = problem(401, AccessError.TOKEN_UNKNOWN);
    respondWith(lease("a", 3600), rejection, lease("b", 3600), rejection);

    assertThatThrownBy(call).hasMessageStartingWith("TOKEN_UNKNOWN");

    assertThat(requests)
        .containsExactly("login []", path + " [Bearer a]", "login []", path + " [Bearer b]");
  }
}

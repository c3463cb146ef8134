// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.wire.Bytes;
import io.pawl.operator.ScriptedMember;
import io.pawl.secrets.api.Condition;
import io.pawl.secrets.api.ValueApi;
import io.pawl.secrets.api.error.AccessError;
import io.pawl.secrets.api.error.ApiError;
import io.pawl.secrets.api.error.KvError;
import io.pawl.secrets.client.PawlClient.Value;
import io.pawl.secrets.client.WriteResult.Written;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PawlClientTest {
  private static final String PATH = "secret/app/db/password";

  @Test
  void put_and_get_map_to_http_requests() {
    try (ScriptedMember member =
            ScriptedMember.start(
                request -> {
                  if (request.getRequestMethod().equals("GET")) {
                    request.getResponseHeaders().set("Content-Type", "text/plain");
                    request.getResponseHeaders().set("ETag", "\"18\"");
                    request.getResponseHeaders().set("Pawl-Version", "3");
                    ScriptedMember.json(request, 200, "s3cret");
                  } else {
                    ScriptedMember.committed(request, 3);
                  }
                });
        PawlClient pawl = PawlClient.connect(member.address())) {
      assertThat(pawl.put(PATH, "s3cret")).isEqualTo(new Written(18, 3));
      Bytes content = Bytes.copyOf("s3cret".getBytes(StandardCharsets.UTF_8));
      assertThat(pawl.get(PATH)).contains(new Value(content, "text/plain", 3, 18));
      assertThat(member.requests())
          .containsExactly(
              "PUT /v1/values/app/db/password?mount=secret%2F s3cret",
              "GET /v1/values/app/db/password?mount=secret%2F ");
    }
  }

  /** The write lasts for the whole timeout, which leaves a busy machine time to send it twice. */
  @Test
  void a_write_that_gets_no_response_has_an_unknown_outcome() {
    Duration timeout = Duration.ofSeconds(8);
    try (ScriptedMember member = ScriptedMember.start(ScriptedMember::disconnect);
        PawlClient pawl =
            PawlClient.connect(ClientSettings.of(member.address()).withTimeout(timeout))) {
      assertFault(() -> pawl.put(PATH, "a")).hasMessageStartingWith("OUTCOME_UNKNOWN");
      assertThat(member.requests()).hasSizeGreaterThan(1);
    }
  }

  @Test
  void a_read_that_gets_no_response_fails_definitively() {
    try (ScriptedMember member = ScriptedMember.start(ScriptedMember::disconnect);
        PawlClient pawl = connect(member.address())) {
      assertFault(() -> pawl.get(PATH)).hasMessageContaining(LogError.NO_LEADER.name());
    }
  }

  @Test
  void a_denial_after_a_lost_response_is_an_unknown_outcome() {
    try (ScriptedMember killed = ScriptedMember.start(ScriptedMember::disconnect);
        ScriptedMember other =
            ScriptedMember.start(
                request -> ScriptedMember.problem(request, 401, AccessError.TOKEN_UNKNOWN));
        PawlClient pawl = PawlClient.connect(killed.address() + "," + other.address())) {
      assertFault(() -> pawl.put(PATH, "a")).hasMessageStartingWith("OUTCOME_UNKNOWN");
    }
  }

  @Test
  void a_throttled_write_is_not_retried_if_the_refusal_could_arrive_after_the_timeout() {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    try (ScriptedMember member =
            ScriptedMember.start(
                request -> {
                  // Like a real member, it holds further refusals back until Retry-After.
                  if (isFirst.getAndSet(false)) {
                    request.getResponseHeaders().set("Retry-After", "60");
                    ScriptedMember.problem(request, 429, ApiError.AUDIT_THROTTLED);
                  }
                });
        PawlClient pawl = PawlClient.connect(member.address())) {
      assertFault(() -> pawl.put(PATH, "a")).hasMessageStartingWith("AUDIT_THROTTLED");
    }
  }

  @Test
  void a_write_fails_definitively_if_no_member_is_reachable() throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    try (PawlClient pawl = connect("http://127.0.0.1:" + port)) {
      assertFault(() -> pawl.put(PATH, "a")).hasMessageContaining(LogError.NO_LEADER.name());
    }
  }

  @Test
  void a_recovery_may_outlast_the_request_timeout() {
    Duration timeout = Duration.ofMillis(10);
    try (ScriptedMember slow =
        ScriptedMember.start(
            request -> {
              Uninterruptibles.sleepUninterruptibly(timeout.multipliedBy(10));
              ScriptedMember.problem(request, 409, ClusterError.RECOVERY_UNSAFE);
            })) {
      ClientSettings defaults = ClientSettings.of(slow.address());
      ClientSettings settings =
          new ClientSettings(
              defaults.members(),
              defaults.tls(),
              defaults.token(),
              defaults.login(),
              timeout,
              defaults.bulkTimeout());
      try (PawlClient pawl = PawlClient.connect(settings)) {
        assertFault(pawl.cluster()::recover).hasMessageStartingWith("RECOVERY_UNSAFE");
      }
    }
  }

  private static PawlClient connect(String addresses) {
    return PawlClient.connect(ClientSettings.of(addresses).withTimeout(Duration.ofMillis(300)));
  }

  private static AbstractThrowableAssert<?, ?> assertFault(ThrowingCallable call) {
    return assertThatThrownBy(call).isInstanceOf(Fault.class);
  }

  @Test
  void only_a_condition_that_does_not_hold_is_returned() {
    try (ScriptedMember member =
            ScriptedMember.start(
                request -> {
                  assertThat(request.getRequestHeaders().get("If-Match"))
                      .isIn(null, List.of("\"9\""));
                  ScriptedMember.problem(request, 412, KvError.VERSION_MISMATCH);
                });
        PawlClient pawl = PawlClient.connect(member.address())) {
      assertThat(pawl.delete(PATH, new Condition(9)))
          .isEqualTo(new WriteResult.Conflict("Test detail."));
      assertFault(() -> pawl.undo(PATH, Condition.NONE)).hasMessageStartingWith("VERSION_MISMATCH");
    }
  }

  @Test
  void every_denied_request_throws() {
    try (ScriptedMember member =
            ScriptedMember.start(
                request -> ScriptedMember.problem(request, 403, RequestError.NOT_PERMITTED));
        PawlClient pawl = PawlClient.connect(member.address())) {
      List<ThrowingCallable> calls =
          List.of(
              () -> pawl.get(PATH),
              () -> pawl.put(PATH, "a"),
              () -> pawl.delete(PATH, new Condition(9)),
              () -> pawl.apply(List.of(ValueApi.Change.delete(PATH))),
              () -> pawl.vaultApi().read("sys/mounts"),
              pawl::keys);
      assertThat(calls)
          .allSatisfy(call -> assertFault(call).hasMessageStartingWith("NOT_PERMITTED"));
    }
  }

  @Test
  void a_forgotten_write_has_an_unknown_outcome() {
    try (ScriptedMember member =
            ScriptedMember.start(
                request -> ScriptedMember.problem(request, 409, CoreError.REQUEST_FORGOTTEN));
        PawlClient pawl = PawlClient.connect(member.address())) {
      assertFault(() -> pawl.put(PATH, "a")).hasMessageStartingWith("OUTCOME_UNKNOWN");
    }
  }

  @Test
  void an_oidc_callback_skips_an_unreachable_member_but_is_not_retried() {
    try (ScriptedMember proxy =
            ScriptedMember.start(request -> ScriptedMember.json(request, 504, ""));
        PawlClient pawl = PawlClient.connect("http://127.0.0.1:1," + proxy.address())) {
      assertFault(
              () -> pawl.vaultApi().oidcCallback("auth/a/oidc/callback", Map.of("code", "s3cret&")))
          .hasMessageContaining("HTTP 504")
          .hasMessageNotContaining("s3cret");
      assertThat(proxy.requests()).containsExactly("GET /v1/auth/a/oidc/callback?code=s3cret%26 ");
    }
  }

  @Test
  void only_a_json_object_has_fields() {
    assertThat(valueOf("{\"user\": \"a\", \"ports\": [1, 2]}").fields())
        .isEqualTo(Map.of("user", "a", "ports", "[1,2]"));
    for (String other : List.of("", "user", "[\"user\"]", "{\"user\": ")) {
      assertThat(valueOf(other).field("user")).isEmpty();
    }
  }

  private static Value valueOf(String content) {
    return new Value(Bytes.utf8(content), "", 1, 1);
  }

  @Test
  void special_characters_in_a_name_survive_url_encoding() {
    String name = "a b/ü+%2F?x=1&y#/../";
    try (ScriptedMember member =
            ScriptedMember.start(
                request -> {
                  assertThat(request.getRequestURI().getPath()).isEqualTo("/v1/values/" + name);
                  ScriptedMember.problem(request, 404, KvError.VALUE_UNKNOWN);
                });
        PawlClient pawl = PawlClient.connect(member.address())) {
      assertThat(pawl.get("secret/" + name)).isEmpty();
    }
  }

  @Test
  void list_fetches_pages_lazily() {
    try (ScriptedMember member =
            ScriptedMember.start(
                request -> {
                  String last = request.getRequestURI().getQuery().replaceAll(".*after=", "");
                  ScriptedMember.json(
                      request,
                      200,
                      """
                      {"values": [{"name": "%1$sa", "version": 1, "etag": "9", "length": 1, "type": "",
                        "stored": "2026-12-23T12:00:00Z", "deleted": false, "key": 7}], "next": "%1$sa"}\
                      """
                          .formatted(last));
                });
        PawlClient pawl = PawlClient.connect(member.address())) {
      assertThat(pawl.list("secret/a").limit(3).map(ValueApi.Version::name))
          .containsExactly("secret/a", "secret/aa", "secret/aaa");
      assertThat(member.requests()).hasSize(3);
    }
  }

  @Test
  void a_transaction_is_sent_as_one_request() {
    try (ScriptedMember member =
            ScriptedMember.start(
                request -> ScriptedMember.json(request, 200, "{\"revision\":18}"));
        PawlClient pawl = PawlClient.connect(member.address())) {
      assertThat(
              pawl.apply(
                  List.of(
                      ValueApi.Change.put("secret/a", "b"),
                      ValueApi.Change.put("secret/c", Bytes.ofHex("00"), "x/y")
                          .onlyIf(Condition.ABSENT),
                      ValueApi.Change.delete("secret/d").onlyIf(new Condition(9)))))
          .isEqualTo(new Written(18, 0));
      assertThat(member.requests())
          .containsExactly(
              """
              POST /v1/transactions?mount=secret%2F {"changes":[{"put":"a","text":"b"},\
              {"put":"c","base64":"AA==","type":"x/y","if":"none"},{"delete":"d","if":"9"}]}\
              """);
    }
  }

  @Test
  void a_failed_backup_download_leaves_no_file(@TempDir Path directory) {
    try (ScriptedMember member =
            ScriptedMember.start(
                request -> {
                  if (request.getRequestMethod().equals("POST")) {
                    ScriptedMember.json(request, 200, "{\"id\": \"1\", \"length\": 8}");
                  } else if (request.getRequestURI().getQuery().endsWith("from=0")) {
                    ScriptedMember.json(request, 200, "half");
                  } else {
                    ScriptedMember.problem(request, 403, RequestError.NOT_PERMITTED);
                  }
                });
        PawlClient pawl = PawlClient.connect(member.address())) {
      assertFault(() -> pawl.cluster().backup(directory.resolve("backup")));
      assertThat(directory).isEmptyDirectory();
    }
  }

  @Test
  void plain_http_is_limited_to_loopback_unless_insecure() {
    assertThat(
            ClientSettings.of("http://localhost:1, http://127.1.2.3:1/,http://[::1]:1").members())
        .hasSize(3);
    for (String other : List.of("http://10.0.0.1:1", "http://localhost.example:1")) {
      assertFault(() -> ClientSettings.of(other))
          .hasMessageContaining(RequestError.TLS_REQUIRED.name())
          .hasMessageNotContaining("--");
      assertThat(ClientSettings.insecure(other).members()).hasSize(1);
    }
  }

  @Test
  void an_address_without_a_port_has_the_default_port_of_its_scheme()
      throws NoSuchAlgorithmException {
    assertThat(ClientSettings.of("http://localhost/,http://[::1]").members())
        .map(String::valueOf)
        .containsExactly("http://localhost:80", "http://[::1]:80");
    assertThat(ClientSettings.of("https://vault.example.com", SSLContext.getDefault()).members())
        .map(String::valueOf)
        .containsExactly("https://vault.example.com:443");
  }

  @Test
  void a_tls_member_accepts_a_client_certificate_and_plain_http_fails_with_tls_required(
      @TempDir Path directory) {
    TestCa ca = new TestCa(directory, "ca");
    SSLContext billing = Credentials.of(ca.issue("billing")).context();
    try (ScriptedMember member =
        ScriptedMember.start(
            Credentials.of(ca.issueForServer("alpha")).context(),
            request -> ScriptedMember.committed(request, 1))) {
      try (PawlClient pawl = PawlClient.connect(ClientSettings.of(member.address(), billing))) {
        assertThat(pawl.put(PATH, "a")).isEqualTo(new Written(18, 1));
      }
      try (PawlClient pawl = PawlClient.connect(member.address().replace("https", "http"))) {
        assertFault(() -> pawl.get(PATH)).hasMessageContaining(RequestError.TLS_REQUIRED.name());
      }
    }
  }

  @Test
  void a_closed_client_rejects_requests() {
    PawlClient pawl = PawlClient.connect("http://127.0.0.1:1");
    pawl.close();
    assertThatThrownBy(() -> pawl.get(PATH)).isInstanceOf(IllegalStateException.class);
  }
}

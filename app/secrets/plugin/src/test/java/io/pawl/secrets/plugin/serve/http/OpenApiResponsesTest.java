// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.secrets.plugin.Features;
import io.pawl.secrets.plugin.serve.http.OpenApi.Endpoint;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.http.InMemoryApi;
import io.pawl.secrets.server.http.InMemoryApi.Client;
import io.pawl.secrets.server.http.Response;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Validates real responses against the OpenAPI description. */
final class OpenApiResponsesTest {
  /** The statuses that any request can get, which the {@code default} response stands for. */
  private static final Set<Integer> COMMON_ERRORS = Set.of(400, 401, 403, 413, 429, 500, 503, 507);

  private static final Set<String> COMMON_HEADERS =
      Set.of(
          "cross-origin-resource-policy",
          "cache-control",
          "content-type",
          "content-security-policy",
          "x-content-type-options");

  /** These cannot succeed in memory, where members have no disk and cannot query each other. */
  private static final Set<String> NEVER_SUCCEED =
      Set.of(
          "POST /v1/keys/rewrap",
          "POST /v1/keys/retire",
          "POST /v1/keys/rekey",
          "POST /v1/backup",
          "GET /v1/backup",
          "POST /v1/cluster",
          "POST /v1/cluster/restores",
          "PUT /v1/cluster/restores/{id}",
          "DELETE /v1/cluster/restores/{id}",
          "POST /v1/cluster/restores/{id}",
          "POST /v1/cluster/backup",
          "POST /v1/cluster/promise",
          "PUT /v1/cluster/backup");

  private final OpenApi description = new OpenApi();
  private final InMemoryApi api = new InMemoryApi(Features.ALL);
  private final Client member = api.withMemberCertificate("n1");
  private final Set<String> succeeded = new HashSet<>();

  OpenApiResponsesTest() throws IOException {}

  @Test
  void responses_have_a_described_status_headers_and_body() throws IOException {
    sendTheRequestsOfTheRouteTable();
    sendRequestsThatDependOnTheState();
    sendFailingRequests();

    assertThat(description.endpoints())
        .map(Endpoint::toString)
        .filteredOn(endpoint -> !succeeded.contains(endpoint))
        .as("Endpoints that never succeeded. Add a request to sendRequestsThatDependOnTheState")
        .containsExactlyInAnyOrderElementsOf(NEVER_SUCCEED);
  }

  private void sendTheRequestsOfTheRouteTable() throws IOException {
    for (Endpoint endpoint : description.endpoints()) {
      for (RouteExpectation sample : endpoint.samples()) {
        if (sample.audience().equals("owner")) {
          api.operator.send("PUT", "values/app/a", "1").expect(204);
          api.operator.send("PUT", "values/app/a", "2").expect(204);
        }
        for (Client client : List.of(api.anonymous("10.0.0.9"), member, api.operator)) {
          check(client, sample.method(), sample.target(), sample.body());
        }
      }
    }
  }

  private void sendRequestsThatDependOnTheState() {
    String token =
        api.operator.post("tokens", "name", "a", "operator", false, "ttl_seconds", 60).text("id");
    check(api.operator, "GET", "/v1/tokens", "");
    check(api.operator, "DELETE", "/v1/tokens/" + token, "");

    check(api.operator, "POST", "/v1/access/app:a", "{\"level\": \"write\", \"prefix\": \"\"}");
    check(api.operator, "GET", "/v1/access", "");
    check(api.operator, "GET", "/v1/access/a", "");
    check(api.operator, "GET", "/v1/access/a?path=secret/data/b", "");

    String key = api.operator.post("keys", "purpose", "storage").text("key");
    String registration =
        "{\"key\": %s, \"epoch\": 1, \"incarnation\": \"%032d\"}".formatted(key, 1);
    check(api.operator, "POST", "/v1/writers/a", registration);
    check(api.operator, "GET", "/v1/writers?key=" + key, "");

    api.operator.send("PUT", "values/b", "1").expect(204);
    check(api.operator, "GET", "/v1/values", "");
    check(api.operator, "GET", "/v1/changes?after=0", "");

    // Consecutive requests go to different members, and only n1 accepts these.
    String node =
        """
        {"cluster": "%s", "id": "n1-1", "address": "n1", "listen": "n1", "member": true,
         "supported_version": %s}
        """
            .formatted(InMemoryMember.CLUSTER, ClusterVersion.SUPPORTED.value());
    for (int i = 0; i < api.states().size(); i++) {
      check(member, "POST", "/v1/members", node);
      check(member, "POST", "/v1/compaction?member=n1-1", "");
      check(member, "POST", "/v1/keys/erasure?member=n1-1", "");
      check(member, "GET", "/v1/keys/needed?member=n1-1&key=" + key, "");
      check(member, "GET", "/v1/digest?index=1", "");
    }
  }

  private void sendFailingRequests() {
    String etag = check(api.operator, "PUT", "/v1/values/c", "1").headers().get("ETag");
    Client cached = api.operator.withHeader("If-None-Match", etag);
    Client stale = api.operator.withHeader("If-Match", "\"1\"");

    assertThat(check(cached, "GET", "/v1/values/c", "").status()).isEqualTo(304);
    assertThat(check(stale, "PUT", "/v1/values/c", "2").status()).isEqualTo(412);
    assertThat(check(api.operator, "GET", "/v1/values/none", "").status()).isEqualTo(404);
    assertThat(check(api.operator, "GET", "/v1/changes?mount=none", "").status()).isEqualTo(404);
    api.operator.post("secret/config", "cas_required", true).expect(204);
    assertThat(check(api.operator, "PUT", "/v1/values/c", "2").status()).isEqualTo(428);
  }

  @CanIgnoreReturnValue
  private Response check(Client client, String method, String target, String body) {
    Endpoint endpoint = description.endpoint(method, target);
    Response response = client.exchange(method, target, body);
    String text = response.body().decodeUtf8().orElseThrow();
    String subject =
        "%s of %s in %s, for the response %s"
            .formatted(response.status(), endpoint, OpenApi.NAME, text);

    String status = Integer.toString(response.status());
    if (!endpoint.statuses().contains(status) && COMMON_ERRORS.contains(response.status())) {
      status = "default";
    }
    assertThat(endpoint.statuses()).as("Missing status %s", subject).contains(status);
    JsonNode described = endpoint.response(status);

    assertThat(response.headers().names())
        .map(Ascii::toLowerCase)
        .filteredOn(name -> !COMMON_HEADERS.contains(name))
        .as("The headers of status %s", subject)
        .isSubsetOf(
            OpenApi.fieldNames(described.path("headers")).stream()
                .map(Ascii::toLowerCase)
                .toList());
    checkBody(response, text, described.path("content"), subject);

    if (response.status() < 300) {
      succeeded.add(endpoint.toString());
    }
    return response;
  }

  private void checkBody(Response response, String text, JsonNode content, String subject) {
    String contentType = response.headers().get("Content-Type", "");
    String type = Splitter.on(';').splitToList(contentType).get(0);
    if (type.isEmpty()) {
      assertThat(content).as("The content of status %s", subject).isEmpty();
      return;
    }
    assertThat(OpenApi.fieldNames(content))
        .as("The media types of status %s", subject)
        .containsAnyOf(type, "*/*");
    if (type.endsWith("json")) {
      assertThat(text.lines())
          .isNotEmpty()
          .flatMap(line -> description.violations(content.path(type).path("schema"), line))
          .as("Violations of the schema of status %s", subject)
          .isEmpty();
    }
  }
}

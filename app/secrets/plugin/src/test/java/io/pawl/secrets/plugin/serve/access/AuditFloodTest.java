// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.secrets.api.AccessApi.CreateTokenResponse;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import java.io.IOException;
import java.math.BigInteger;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No principal can push other records out of an audit log that rotates. */
@Tag("faults")
final class AuditFloodTest {
  /** With {@link #randomName}, more than a principal's share of a log of 1 MiB. */
  private static final int REQUESTS = 1000;

  /** Enough that none would be throttled if each had its own share. */
  private static final int TOKENS = 10;

  private final Random random = new Random(1);

  @Test
  void a_flood_is_counted_or_throttled_and_affects_nobody_else(@TempDir Path directory)
      throws IOException {
    try (TestCluster cluster = new TestCluster(directory, TestCluster.Kind.AUDITED)) {
      cluster.node(cluster.add("mvstore")).auditLogSize = Optional.of(1L << 20);
      cluster.start(0);
      cluster.node(0).initializeIfNeeded();
      cluster.awaitReady();
      TestHttpClient http = cluster.member(0);
      try (PawlClient operator = cluster.client(0)) {
        operator.access().allow("app:eve", Level.WRITE, "secret/");
      }
      CreateTokenResponse nobody = http.createToken("nobody");
      List<String> tokens =
          Stream.generate(() -> http.createToken("eve").token()).limit(TOKENS).toList();

      for (int i = 0; i < REQUESTS; i++) {
        String denied = "/v1/sys/internal/ui/mounts/" + randomName();
        assertThat(send(http, "GET", denied, nobody.token()).statusCode()).isEqualTo(403);
      }

      HttpResponse<String> write =
          flood(target -> send(http, "PUT", target, tokens.get(random.nextInt(TOKENS))));
      assertThat(write.body()).contains("AUDIT_THROTTLED", "eve", "--audit-log-size");
      assertThat(http.get(write.uri().getPath()).statusCode()).isEqualTo(404);

      for (String token : tokens) {
        assertThat(send(http, "POST", "/v1/auth/token/revoke-self", token).statusCode())
            .isEqualTo(204);
        assertThat(send(http, "GET", "/v1/values/a", token).body()).contains("TOKEN_UNKNOWN");
      }

      assertThat(flood(http::get).body()).contains("AUDIT_THROTTLED", "ops");
      assertThat(http.send("DELETE", "/v1/tokens/" + nobody.id(), "").statusCode()).isEqualTo(200);
      assertThat(http.get("/metrics").body()).contains("pawl_audit_files_deleted_total 0.0");
    }
  }

  /** Returns the first response with status 429. */
  private HttpResponse<String> flood(Function<String, HttpResponse<String>> request) {
    return Stream.generate(() -> "/v1/values/" + randomName())
        .limit(2 * REQUESTS)
        .map(request)
        .filter(response -> response.statusCode() == 429)
        .findFirst()
        .orElseThrow(() -> new AssertionError("The flood was never throttled."));
  }

  private static HttpResponse<String> send(
      TestHttpClient http, String method, String target, String token) {
    return http.send(method, target, "", "X-Vault-Token", token);
  }

  /** Random names do not compress. */
  private String randomName() {
    return new BigInteger(2500, random).toString(Character.MAX_RADIX);
  }
}

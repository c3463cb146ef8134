// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kubernetes.io;

import static io.pawl.secrets.features.login.io.TestProvider.TOKEN_REVIEWS;
import static io.pawl.secrets.features.login.io.TestProvider.reply;
import static io.pawl.secrets.features.login.io.TestProvider.reviewed;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.sun.net.httpserver.HttpHandler;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.secrets.features.kubernetes.state.KubernetesConfig;
import io.pawl.secrets.features.kubernetes.state.ServiceAccount;
import io.pawl.secrets.features.login.io.ProviderFixture;
import io.pawl.secrets.features.login.io.TestProvider;
import io.pawl.secrets.features.login.state.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpTokenReviewerTest extends ProviderFixture {
  private static final String JWT = "header.payload.signature";
  private static final String BILLING = "system:serviceaccount:shop:billing";
  private static final Optional<String> REVIEWER = Optional.of("reviewer");

  private LocalPod pod = LocalPod.of(Map.of());
  private KubernetesConfig config = new KubernetesConfig(provider.endpoint("/"), false, false);

  private CompletableFuture<Optional<ServiceAccount>> review(
      String jwt, String audience, Optional<String> reviewer) {
    return new HttpTokenReviewer(CLIENT, pod).review(jwt, audience, config, reviewer);
  }

  private String authorizationOfAReview() {
    provider.on(TOKEN_REVIEWS, reviewed(BILLING));
    assertThat(review(JWT, "", Optional.empty()).join()).isPresent();
    return requireNonNull(Iterables.getLast(provider.requests)).authorization();
  }

  @Test
  void the_cluster_identifies_the_account() {
    provider.on(TOKEN_REVIEWS, reviewed(BILLING, "pawl"));

    assertThat(review(JWT, "pawl", REVIEWER).join())
        .contains(new ServiceAccount("shop", "billing", "uid-1"));
    TestProvider.Received request = requireNonNull(Iterables.getOnlyElement(provider.requests));
    assertThat(request.authorization()).isEqualTo("Bearer reviewer");
    assertThat(Json.read(request.body()))
        .isEqualTo(Map.of("spec", Map.of("token", JWT, "audiences", List.of("pawl"))));
  }

  @Test
  void only_an_authenticated_service_account_with_the_audience_counts() {
    Map<String, ?> unauthenticated =
        Map.of("user", Map.of("username", BILLING), "audiences", List.of("pawl"));
    for (HttpHandler verdict :
        List.of(
            reply(201, Map.of("status", Map.of("user", Map.of(), "error", "token has expired"))),
            reply(201, Map.of("status", unauthenticated)),
            reviewed("admin", "pawl"),
            reviewed("oidc:" + BILLING, "pawl"),
            reviewed(BILLING + ":more", "pawl"),
            reviewed(BILLING, "other"),
            reviewed(BILLING))) {
      provider.on(TOKEN_REVIEWS, verdict);
      assertThat(review(JWT, "pawl", REVIEWER).join()).isEmpty();
    }
  }

  @Test
  void a_refused_request_fails_the_login_only_if_the_client_was_the_reviewer() {
    for (int status : List.of(401, 403)) {
      provider.on(TOKEN_REVIEWS, reply(status, JWT));
      assertThat(review(JWT, "", Optional.empty()).join()).isEmpty();
      assertUnavailable(
          review(JWT, "", REVIEWER), "responded with status %s. Retry".formatted(status));
    }
    provider.on(TOKEN_REVIEWS, reply(500, ""));
    assertUnavailable(review(JWT, "", Optional.empty()), "status 500");
    provider.on(TOKEN_REVIEWS, reply(200, "{}"));
    assertUnavailable(review(JWT, "", Optional.empty()), "unexpected response");
  }

  @Test
  void what_is_not_a_jwt_is_not_sent() {
    assertThat(review(JWT + "\r\nImpersonate-User: admin", "", Optional.empty()).join()).isEmpty();
    assertThat(provider.requests).isEmpty();
  }

  @Test
  void the_token_of_the_pod_goes_only_to_its_own_api_server(@TempDir Path directory)
      throws IOException {
    Endpoint server = provider.endpoint("");
    Files.writeString(directory.resolve("ca.crt"), server.caPem());
    Files.writeString(directory.resolve("token"), "pod\n");

    pod = new LocalPod(Set.of("https://kubernetes.default.svc"), directory);
    assertThat(authorizationOfAReview()).isEqualTo("Bearer " + JWT);

    pod = new LocalPod(Set.of(server.url()), directory);
    assertThat(authorizationOfAReview()).isEqualTo("Bearer pod");
    config = new KubernetesConfig(server, false, /* ignoresLocalPod= */ true);
    assertThat(authorizationOfAReview()).isEqualTo("Bearer " + JWT);

    config = new KubernetesConfig(new Endpoint(server.url(), ""), false, false);
    Files.writeString(directory.resolve("token"), "rotated");
    assertThat(authorizationOfAReview()).isEqualTo("Bearer rotated");

    config = new KubernetesConfig(server, false, false);
    Files.writeString(directory.resolve("ca.crt"), "another CA");
    assertThat(authorizationOfAReview()).isEqualTo("Bearer " + JWT);
  }

  @Test
  void the_environment_names_the_api_server_of_the_pod() {
    assertThat(LocalPod.of(Map.of()).apiServers()).isEmpty();
    assertThat(LocalPod.of(Map.of("KUBERNETES_SERVICE_HOST", "10.96.0.1")).apiServers())
        .contains("https://10.96.0.1", "https://kubernetes.default.svc");
    assertThat(
            LocalPod.of(
                    Map.of("KUBERNETES_SERVICE_HOST", "fd00::1", "KUBERNETES_SERVICE_PORT", "6443"))
                .apiServers())
        .contains("https://[fd00::1]:6443");
  }
}

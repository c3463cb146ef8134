// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kubernetes.io;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.internal.protocol.json.Json;
import io.pawl.secrets.features.kubernetes.service.TokenReviewer;
import io.pawl.secrets.features.kubernetes.state.KubernetesConfig;
import io.pawl.secrets.features.kubernetes.state.ServiceAccount;
import io.pawl.secrets.features.login.io.ProviderClient;
import io.pawl.secrets.features.login.state.Endpoint;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Calls the TokenReview API. It authenticates with the configured reviewer token, or else with the
 * token of this node's pod, or else with the token under review.
 */
public record HttpTokenReviewer(ProviderClient client, LocalPod pod) implements TokenReviewer {
  private static final String PATH = "/apis/authentication.k8s.io/v1/tokenreviews";

  /** The syntax of a service account token. Other strings are not safe to put in a header. */
  private static final Pattern JWT = Pattern.compile("[\\w-]+\\.[\\w-]+\\.[\\w-]+");

  private static final Pattern USERNAME = Pattern.compile("system:serviceaccount:([^:]+):([^:]+)");

  private record Review(Status status) {}

  private record Status(
      Optional<Boolean> authenticated, Optional<User> user, Optional<List<String>> audiences) {}

  private record User(Optional<String> username, Optional<String> uid) {}

  @Override
  public CompletableFuture<?> check(KubernetesConfig cluster) {
    return client.check(cluster.server().resolve(PATH));
  }

  @Override
  public CompletableFuture<Optional<ServiceAccount>> review(
      String jwt, String audience, KubernetesConfig cluster, Optional<String> reviewerJwt) {
    if (!JWT.matcher(jwt).matches()) {
      return completedFuture(Optional.empty());
    }
    List<String> audiences = audience.isEmpty() ? List.of() : List.of(audience);
    return CompletableFuture.supplyAsync(() -> pod.accessTo(cluster), client.executor())
        .thenCompose(
            local ->
                send(
                    jwt,
                    audiences,
                    local.map(LocalPod.Access::server).orElse(cluster.server()),
                    reviewerJwt.or(() -> local.map(LocalPod.Access::token))));
  }

  private CompletableFuture<Optional<ServiceAccount>> send(
      String jwt, List<String> audiences, Endpoint server, Optional<String> reviewerJwt) {
    String review = Json.write(Map.of("spec", Map.of("token", jwt, "audiences", audiences)));
    return client
        .send(
            server.resolve(PATH),
            request ->
                request
                    .header("Authorization", "Bearer " + reviewerJwt.orElse(jwt))
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString(review)))
        .thenApply(
            reply ->
                // A 401 or 403 rejects the client's token only if no reviewer token was sent.
                reviewerJwt.isEmpty() && (reply.status() == 401 || reply.status() == 403)
                    ? Optional.empty()
                    : accountOf(reply.json(Review.class).status(), audiences));
  }

  /** The authenticated account. Checks the audiences too, as some authenticators ignore them. */
  private static Optional<ServiceAccount> accountOf(Status status, List<String> audiences) {
    User user = status.user().orElse(new User(Optional.empty(), Optional.empty()));
    Matcher name = USERNAME.matcher(user.username().orElse(""));
    return status.authenticated().orElse(false)
            && status.audiences().orElse(List.of()).containsAll(audiences)
            && name.matches()
        ? Optional.of(new ServiceAccount(name.group(1), name.group(2), user.uid().orElse("")))
        : Optional.empty();
  }
}

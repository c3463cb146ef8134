// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.campaign.cluster;

import static com.google.common.base.Preconditions.checkState;
import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.api.KeyApi;
import io.pawl.app.api.json.Json;
import io.pawl.app.campaign.cluster.Endpoint.Response;
import io.pawl.domain.key.Purpose;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Runs routine administrative commands. It retries a command that a fault interrupts, as the guides
 * advise, but never repairs anything.
 */
public final class Operator {
  private final Supplier<List<Endpoint>> members;
  private final AtomicInteger turn = new AtomicInteger();

  public Operator(Supplier<List<Endpoint>> members) {
    this.members = members;
  }

  /** Sends a request once, to the member whose turn it is. */
  @CanIgnoreReturnValue
  public Response attempt(String method, String target, String body) {
    List<Endpoint> endpoints = members.get();
    checkState(!endpoints.isEmpty(), "The cluster has been closed.");
    return endpoints.get(turn.getAndIncrement() % endpoints.size()).send(method, target, body);
  }

  /** Sends a request to one member after another, until it succeeds. */
  @CanIgnoreReturnValue
  public Response run(String method, String target, String body) {
    AtomicReference<Response> last = new AtomicReference<>();
    Await.until(
        () -> "%s %s succeeds: %s".formatted(method, target, last),
        () -> last.updateAndGet(previous -> attempt(method, target, body)).isSuccess());
    return requireNonNull(last.get());
  }

  public KeyApi.KeyList keys() {
    return run("GET", "/v1/keys", "").as(KeyApi.KeyList.class);
  }

  public void rotate(Purpose purpose) {
    run("POST", "/v1/keys", Json.write(new KeyApi.RotateRequest(purpose)));
  }

  public void awaitReencryption() {
    Await.until(() -> "re-encryption has finished: " + keys(), () -> keys().leftToReencrypt() == 0);
  }

  public void compact() {
    run("POST", "/v1/compaction", "");
  }
}

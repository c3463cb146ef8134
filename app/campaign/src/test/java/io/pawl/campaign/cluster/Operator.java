// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.cluster;

import static com.google.common.base.Preconditions.checkState;
import static java.util.Objects.requireNonNull;

import com.google.common.util.concurrent.RateLimiter;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.harness.Attempt;
import io.pawl.core.harness.MemberClient;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.domain.key.Purpose;
import io.pawl.ports.testkit.Deadline;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Runs routine administrative commands. It retries a command that a fault interrupts, as the
/// guides advise, but never repairs anything.
public final class Operator {
  private static final int ATTEMPTS_PER_SECOND = 5;

  private final Supplier<List<MemberClient>> members;
  private final AtomicInteger turn = new AtomicInteger();

  public Operator(Supplier<List<MemberClient>> members) {
    this.members = members;
  }

  /// Repeats an action until it succeeds, slowly enough not to add to the cluster's load.
  public static void retry(Supplier<String> description, BooleanSupplier action) {
    RateLimiter pace = RateLimiter.create(ATTEMPTS_PER_SECOND);
    Deadline.await(description, () -> pace.tryAcquire() && action.getAsBoolean());
  }

  /// Sends a request once, to the member whose turn it is.
  @CanIgnoreReturnValue
  public Attempt attempt(String method, String target, String body) {
    List<MemberClient> clients = members.get();
    checkState(!clients.isEmpty(), "The cluster has been closed.");
    return clients.get(turn.getAndIncrement() % clients.size()).attempt(method, target, body);
  }

  /// Sends a request to one member after another, until it succeeds.
  @CanIgnoreReturnValue
  public Attempt run(String method, String target, String body) {
    AtomicReference<Attempt> last = new AtomicReference<>();
    retry(
        () -> "%s %s succeeds: %s".formatted(method, target, last),
        () -> last.updateAndGet(previous -> attempt(method, target, body)).isSuccess());
    return requireNonNull(last.get());
  }

  public void rotate(Purpose purpose) {
    run("POST", "/v1/keys", Json.write(new KeyApi.RotateRequest(purpose)));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Stopwatch;
import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Operator;
import io.pawl.core.internal.protocol.MemberApi;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// How long a cluster took to recover by itself, from the end of a fault.
///
/// @param writable until a member acknowledged a write
/// @param ready until all members were ready as well
public record Recovery(Duration writable, Duration ready) {
  /// Allows for a few split votes, but not for candidates that keep giving up on their voters.
  private static final int MAX_TERMS_PER_ELECTION = 5;

  /// Waits for a cluster whose faults have just ended.
  public static Recovery await(List<Machine> members) {
    Stopwatch elapsed = Stopwatch.createStarted();
    Duration writable = awaitWrite(members);
    members.forEach(Machine::awaitReady);
    return new Recovery(writable, elapsed.elapsed());
  }

  /// Waits until a new leader acknowledges a write, and returns how long that took.
  public static Duration awaitElection(List<Machine> members) {
    long before = highestTerm(members);
    Duration elapsed = awaitWrite(members);
    assertThat(highestTerm(members) - before)
        .as("The terms that the election took")
        .isLessThanOrEqualTo(MAX_TERMS_PER_ELECTION);
    return elapsed;
  }

  private static long highestTerm(List<Machine> members) {
    return members.stream()
        .map(member -> member.http().sendUntilServed("GET", "/v1/status", ""))
        .mapToLong(status -> status.as(MemberApi.MemberReport.class).term().orElseThrow())
        .max()
        .orElseThrow();
  }

  /// Waits until one of the members acknowledges a new write, and returns how long that took.
  public static Duration awaitWrite(List<Machine> members) {
    Stopwatch elapsed = Stopwatch.createStarted();
    CompletableFuture<Duration> acknowledged = new CompletableFuture<>();
    Operator.retry(
        () -> "one of %s acknowledges a write".formatted(members),
        () -> {
          for (Machine member : members) {
            member.assertNotHalted();
            // Does not wait for the response: a request that is stuck must not delay the next one.
            member
                .http()
                .withTimeout(Duration.ofSeconds(5))
                .attemptAsync("PUT", "/v1/values/probe", "")
                .thenAccept(response -> {
                  if (response.isSuccess()) {
                    acknowledged.complete(elapsed.elapsed());
                  }
                });
          }
          return acknowledged.isDone();
        });
    return acknowledged.join();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.login.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.api.error.LoginError;
import io.pawl.app.features.kv.state.KvMounts;
import io.pawl.app.features.login.service.LoginLimiter.Bucket;
import io.pawl.app.server.pipeline.Account;
import io.pawl.domain.fault.Fault;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LoginLimiterTest {
  /** More buckets than the limiter has room for. */
  private static final int FLOOD = LoginLimiter.MAX_BYTES / 160;

  private long now = Long.MAX_VALUE - 1000; // The nanosecond clock may wrap around.
  private final LoginLimiter limiter = new LoginLimiter(() -> now);

  private static List<Bucket> buckets(String address, String role, String credential) {
    return LoginLimiter.bucketsOf(
        Account.anonymous(address), new LoginService.Attempt(KvMounts.DEFAULT, role, credential));
  }

  private boolean admits(List<Bucket> buckets) {
    try {
      limiter.admit(buckets);
      return true;
    } catch (Fault limited) {
      assertThat(limited.sentinel()).isEqualTo(LoginError.LOGIN_RATE_LIMITED);
      return false;
    }
  }

  /** Sends wrong credentials, and returns how many of them were verified. */
  private int fail(int attempts, IntFunction<List<Bucket>> attempt) {
    int verified = 0;
    for (int i = 0; i < attempts; i++) {
      if (admits(attempt.apply(i))) {
        limiter.recordFailure(attempt.apply(i));
        verified++;
      }
    }
    return verified;
  }

  @Test
  void a_repeated_credential_blocks_only_itself() {
    IntFunction<List<Bucket>> stale = i -> buckets("10.0.0.1", "web", "stale");

    assertThat(fail(1100, stale)).isEqualTo(10);
    assertThat(admits(buckets("10.0.0.1", "web", "valid"))).isTrue();
    now += TimeUnit.SECONDS.toNanos(3);
    assertThat(fail(10, stale)).isEqualTo(3);
  }

  @Test
  void changing_credentials_block_only_their_role_at_their_address() {
    assertThat(fail(1100, i -> buckets("10.0.0.1", "web", "guess " + i))).isEqualTo(100);
    assertThat(admits(buckets("10.0.0.1", "api", "valid"))).isTrue();
    assertThat(admits(buckets("10.0.0.2", "web", "valid"))).isTrue();
  }

  @Test
  void all_spellings_of_a_role_share_its_limit() {
    assertThat(fail(300, i -> buckets("10.0.0.1", i % 2 == 0 ? "web" : "WEB", "guess " + i)))
        .isEqualTo(100);
  }

  @Test
  void changing_roles_block_only_their_network() {
    assertThat(fail(1100, i -> buckets("2001:db8::" + i, "guess " + i, ""))).isEqualTo(1000);
    assertThat(admits(buckets("2001:db8:0:1::1", "web", "valid"))).isTrue();
  }

  @Test
  void a_concurrent_burst_does_not_spill_into_shared_buckets() {
    for (int i = 0; i < 200; i++) {
      limiter.recordFailure(buckets("10.0.0.1", "web", "stale"));
    }
    assertThat(admits(buckets("10.0.0.1", "web", "valid"))).isTrue();
  }

  @Test
  void memory_is_bounded_by_forgetting_failures() {
    assertThat(blockedAfterFailing("host", FLOOD)).isBetween(1L, FLOOD - 1L);
  }

  @Test
  void drained_buckets_do_not_displace_new_ones() {
    assertThat(blockedAfterFailing("earlier host", FLOOD)).isPositive();
    now += TimeUnit.SECONDS.toNanos(11);

    assertThat(blockedAfterFailing("host", 1000)).isEqualTo(1000);
  }

  /** Fills the bucket of one credential at each of many addresses, and counts the full ones. */
  private long blockedAfterFailing(String prefix, int addresses) {
    List<List<Bucket>> clients =
        IntStream.range(0, addresses)
            .mapToObj(i -> buckets(prefix + i, "web", "stale").subList(0, 1))
            .toList();
    clients.forEach(client -> fail(10, i -> client));
    return clients.stream().filter(client -> !admits(client)).count();
  }
}

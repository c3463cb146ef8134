// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.login.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.api.error.LoginError;
import io.pawl.app.features.kv.state.KvMounts;
import io.pawl.app.features.login.service.LoginLimiter.Bucket;
import io.pawl.app.server.pipeline.Account;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.support.BoundedCache;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

final class LoginLimiterTest {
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
  void memory_is_bounded_by_forgetting_the_oldest_failures() {
    List<Bucket> first = buckets("10.0.0.1", "web", "stale");
    assertThat(fail(11, i -> first)).isEqualTo(10);

    for (int i = 0; i < LoginLimiter.MAX_BYTES / BoundedCache.ENTRY_OVERHEAD; i++) {
      limiter.recordFailure(buckets("host " + i, "web", "stale"));
    }
    assertThat(admits(first)).isTrue();
  }
}

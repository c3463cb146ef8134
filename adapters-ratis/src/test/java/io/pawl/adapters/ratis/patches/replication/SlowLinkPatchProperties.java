// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

final class SlowLinkPatchProperties {
  private static final Duration TIMEOUT = Duration.ofSeconds(8);
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private long now;
  private long callId;

  @Property(tries = 100)
  void a_link_of_any_speed_delivers_requests_and_only_the_first_is_ever_resent(
      @ForAll @IntRange(min = 1, max = 4 << 20) int bytes,
      @ForAll @IntRange(min = 1, max = 1000) int secondsPerRequest) {
    SlowLinkPatch window = new SlowLinkPatch(TIMEOUT);
    long start = now;

    while (!deliver(window, bytes, secondsPerRequest)) {
      assertThat(now - start).isLessThan(3 * SECOND * secondsPerRequest);
    }

    assertThat(deliver(window, bytes, secondsPerRequest)).isTrue();
    assertThat(window.hasEntriesInFlight()).isFalse();
  }

  @Example
  void a_prompt_reply_restores_the_initial_timeout() {
    SlowLinkPatch window = new SlowLinkPatch(TIMEOUT);
    assertThat(deliver(window, 100, 10)).isFalse();
    assertThat(deliver(window, 100, 10)).isTrue();

    assertThat(deliver(window, 100, 1)).isTrue();

    assertThat(deliver(window, 100, 10)).isFalse();
  }

  @Example
  void a_large_request_fills_the_window_until_its_own_reply_arrives() {
    SlowLinkPatch window = new SlowLinkPatch(TIMEOUT);
    window.onSent(1, 100, now);
    assertThat(window.isWindowFull()).isFalse();
    window.onSent(2, 1 << 20, now);

    window.onReply(0, now);
    window.onReply(1, now);
    assertThat(window.isWindowFull()).isTrue();

    window.onReply(2, now);
    assertThat(window.isWindowFull()).isFalse();
  }

  /// Sends a request, and returns whether its reply arrived before the stream was ended.
  private boolean deliver(SlowLinkPatch window, int bytes, int seconds) {
    window.onSent(++callId, bytes, now);
    for (int i = 0; i < seconds; i++) {
      now += SECOND;
      if (window.expireIfOverdue(now)) {
        window.forgetRequests();
        return false;
      }
    }
    window.onReply(callId, now);
    return true;
  }
}

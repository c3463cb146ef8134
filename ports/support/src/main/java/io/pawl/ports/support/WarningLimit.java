// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.support;

import com.google.common.base.Ticker;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Limits a warning that a peer can provoke at will, because an application's log may keep every
/// line. In each minute, it permits one warning per subject, for up to [#MAX_SUBJECTS] subjects.
/// Thread-safe.
public final class WarningLimit {
  static final Duration PERIOD = Duration.ofMinutes(1);
  static final int MAX_SUBJECTS = 10;

  private final Ticker ticker;

  @GuardedBy("this")
  private final Set<List<Object>> subjects = new HashSet<>();

  @GuardedBy("this")
  private long periodStartNanos;

  public WarningLimit() {
    this(Ticker.systemTicker());
  }

  WarningLimit(Ticker ticker) {
    this.ticker = ticker;
    this.periodStartNanos = ticker.read();
  }

  /// Returns whether to log the warning now.
  ///
  /// @param subject what tells this warning from others, such as a host and a reason
  public synchronized boolean permits(Object... subject) {
    long now = ticker.read();
    if (now - periodStartNanos >= PERIOD.toNanos()) {
      periodStartNanos = now;
      subjects.clear();
    }
    return subjects.size() < MAX_SUBJECTS && subjects.add(List.of(subject));
  }
}

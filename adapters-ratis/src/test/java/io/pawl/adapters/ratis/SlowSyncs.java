// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import com.google.common.collect.ImmutableMap;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.ports.log.RaftMember;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/// Delays the syncs of some members' logs and votes, at the places where they are logged. Their ids
/// must be [unique][TestCluster#startedWithUniqueIds].
final class SlowSyncs extends TurboFilter implements AutoCloseable {
  /// The number of syncs that each log message stands for.
  private static final ImmutableMap<String, Integer> SYNCS =
      ImmutableMap.of(
          "{}: flush {}", 1, "{}: created new log segment {}", 1, "{}: storing the vote {}", 2);

  private final LoggerContext logging = (LoggerContext) LoggerFactory.getILoggerFactory();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final List<RaftMember> members = new CopyOnWriteArrayList<>();
  private final Duration delay;

  SlowSyncs(Duration delay) {
    this.delay = delay;
    logging.addTurboFilter(this);
  }

  void add(RaftMember member) {
    members.add(member);
  }

  @Override
  public FilterReply decide(
      Marker marker,
      Logger logger,
      Level level,
      String format,
      Object[] arguments,
      Throwable cause) {
    Integer syncs = SYNCS.get(format);
    if (syncs != null
        && members.stream().anyMatch(it -> arguments[0].toString().startsWith(it.id()))) {
      var _ = Uninterruptibles.awaitUninterruptibly(closed, delay.multipliedBy(syncs));
    }
    return FilterReply.NEUTRAL;
  }

  @Override
  public void close() {
    closed.countDown();
    logging.getTurboFilterList().remove(this);
  }
}

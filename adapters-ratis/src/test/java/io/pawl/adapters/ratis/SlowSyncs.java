// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.ports.Member;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Delays every sync of some members' logs, at the place where Ratis logs that it starts one. Their
 * ids must be {@linkplain TestCluster#startedWithUniqueIds unique}.
 */
final class SlowSyncs extends TurboFilter implements AutoCloseable {
  private final LoggerContext logging = (LoggerContext) LoggerFactory.getILoggerFactory();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final List<Member> members = new CopyOnWriteArrayList<>();
  private final Duration delay;

  SlowSyncs(Duration delay) {
    this.delay = delay;
    logging.addTurboFilter(this);
  }

  void add(Member member) {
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
    if ("{}: flush {}".equals(format)
        && members.stream().anyMatch(it -> arguments[0].toString().startsWith(it.id()))) {
      var unused = Uninterruptibles.awaitUninterruptibly(closed, delay);
    }
    return FilterReply.NEUTRAL;
  }

  @Override
  public void close() {
    closed.countDown();
    logging.getTurboFilterList().remove(this);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import static com.google.common.base.Preconditions.checkState;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.ratis.metrics.LongCounter;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

/** The Ratis group member that a {@link SealedLog} runs on. */
final class LogMember {
  private final RaftServer.Division division;
  private final int maxEntrySize;
  private final LongCounter plaintextEntries;

  private LogMember(RaftServer server, RaftServer.Division division) {
    this.division = division;
    this.maxEntrySize =
        RaftServerConfigKeys.Log.Appender.bufferByteLimit(server.getProperties()).getSizeInt();
    MetricRegistryInfo registry =
        new MetricRegistryInfo(
            division.getMemberId().toString(), "ratis", "sealed_log", "Log encryption");
    this.plaintextEntries = MetricRegistries.global().create(registry).counter("plain");
  }

  /** Must not be called before Ratis has initialized the state machine. */
  static LogMember of(BaseStateMachine application) {
    RaftServer server = application.getServer().getNow(null);
    checkState(server != null, "The state machine's initialize() must call super.initialize().");
    try {
      return new LogMember(server, server.getDivision(application.getGroupId()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns Ratis' entry size limit. Appending a larger entry makes the leader step down. */
  int maxEntrySize() {
    return maxEntrySize;
  }

  /** Counts an applied entry that is not encrypted, as {@code ratis.sealed_log.MEMBER.plain}. */
  void countPlaintextEntry() {
    plaintextEntries.inc();
  }

  boolean isClosing() {
    return division.getInfo().getLifeCycleState().isClosingOrClosed();
  }

  @Override
  public String toString() {
    return division.getMemberId().toString();
  }
}

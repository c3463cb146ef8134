// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis;

import io.pawl.adapters.ratis.stored.LogVisitor;
import io.pawl.adapters.ratis.stored.StoredEntry;
import io.pawl.adapters.ratis.stored.StoredLog;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.log.LogPosition;
import io.pawl.ports.Member;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.util.ProtoUtils;

/**
 * What a stopped member's log reveals without any key. None of it is authenticated.
 *
 * @param last the last readable entry, or the latest snapshot if that is further ahead
 * @param members the latest configuration, committed or not; empty if there is none
 * @param isIntact whether the log exists, has no gaps, and passes its checksums
 */
public record LogSummary(LogPosition last, List<Member> members, boolean isIntact) {

  /**
   * Reads the whole log, without modifying it.
   *
   * @param directory the directory given in the member's {@link RatisSettings}
   * @throws Fault {@code LOG_FAILED} if a file cannot be read
   */
  public static LogSummary read(Path directory, ClusterId cluster) {
    Path group = RatisSettings.groupDirectory(directory, cluster);
    Scanner scanner = new Scanner();
    try {
      new SnapshotDirectory(group)
          .newest()
          .map(SnapshotDirectory::positionOf)
          .ifPresent(snapshot -> scanner.advance(snapshot.getTerm(), snapshot.getIndex()));
      scanner.readAppliedConfiguration(group);
      new StoredLog(group).read(scanner);
    } catch (NoSuchFileException e) {
      scanner.isIntact = false;
    } catch (IOException e) {
      throw new Fault(Sentinel.LOG_FAILED, "Cannot read %s.".formatted(group), e);
    }
    return new LogSummary(scanner.last, scanner.members, scanner.isIntact);
  }

  private static final class Scanner implements LogVisitor {
    private LogPosition last = new LogPosition(0, 0);
    private List<Member> members = List.of();
    private long configurationIndex;
    private boolean isIntact = true;

    void readAppliedConfiguration(Path group) throws IOException {
      try {
        new StoredLog(group).readConfiguration().ifPresent(this::configureFrom);
      } catch (InvalidProtocolBufferException e) {
        isIntact = false;
      }
    }

    private void configureFrom(StoredEntry entry) {
      entry.configuration().ifPresent(configuration -> configure(entry.index(), configuration));
    }

    private void configure(long index, RaftConfigurationProto configuration) {
      if (index < configurationIndex) {
        return;
      }
      try {
        members =
            ProtoUtils.toRaftPeers(configuration.getPeersList()).stream()
                .map(RatisSettings::member)
                .toList();
        configurationIndex = index;
      } catch (IllegalArgumentException malformed) {
        isIntact = false;
      }
    }

    void advance(long term, long index) {
      if (term < 0) {
        isIntact = false;
      } else if (index >= last.index()) {
        last = new LogPosition(term, index);
      }
    }

    @Override
    public void entry(StoredEntry entry) {
      advance(entry.term(), entry.index());
      configureFrom(entry);
    }

    @Override
    public void damaged(long offset, String reason) {
      isIntact = false;
    }
  }
}

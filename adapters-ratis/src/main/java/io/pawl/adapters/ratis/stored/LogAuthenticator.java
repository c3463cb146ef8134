// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.stored;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.log.LogPosition;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Applier;
import io.pawl.ports.LogCipher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates every entry in a stopped member's log, without changing any. That includes applied
 * entries, which the member could send to others, and uncommitted ones, which it would commit if it
 * were elected. A forged entry would then halt every member.
 */
public final class LogAuthenticator implements LogVisitor {
  private static final Logger LOG = LoggerFactory.getLogger(LogAuthenticator.class);

  private final Path directory;
  private final UUID group;
  private final LogCipher cipher;
  private final boolean allowsTornTail;
  private final BiConsumer<LogPosition, Bytes> onEntry;
  private final AuthenticatedHistory history = new AuthenticatedHistory();
  private String segment = "";

  private LogAuthenticator(
      Path directory,
      LogCipher cipher,
      boolean allowsTornTail,
      BiConsumer<LogPosition, Bytes> onEntry) {
    this.directory = directory;
    this.group = UUID.fromString(String.valueOf(directory.getFileName()));
    this.cipher = cipher;
    this.allowsTornTail = allowsTornTail;
    this.onEntry = onEntry;
  }

  /** Leaves an unreadable tail to {@link StoredLog#truncateTornWrite}, which must follow. */
  public static AuthenticatedHistory check(Path groupDirectory, LogCipher cipher)
      throws IOException {
    LogAuthenticator log =
        new LogAuthenticator(groupDirectory, cipher, true, (position, entry) -> {});
    if (Files.isDirectory(groupDirectory.resolve(StoredLog.SEGMENT_DIRECTORY))) {
      log.run();
    }
    log.checkConfigurationFile();
    return log.history;
  }

  /**
   * Discards a configuration that is empty, or under a key that this member lacks. A snapshot's
   * configuration is stored just before the snapshot, which has the key, so the leader will send
   * both again. A forger gains nothing by this, because the file can just as well be deleted.
   */
  private void checkConfigurationFile() throws IOException {
    StoredLog log = new StoredLog(directory);
    try {
      Optional<StoredEntry> entry = log.readConfiguration();
      if (entry.flatMap(StoredEntry::requiredKey).filter(key -> !cipher.accepts(key)).isPresent()) {
        LOG.warn("Discarding {}, whose key this member does not have.", log.configurationFile());
        Files.delete(log.configurationFile());
      } else if (entry.isPresent()) {
        var unused = entry.get().open(group, cipher);
        history.addConfiguration(entry.get());
      } else {
        Files.deleteIfExists(log.configurationFile());
      }
    } catch (InvalidProtocolBufferException e) {
      throw new Fault(Sentinel.LOG_DAMAGED, "%s is corrupt.".formatted(log.configurationFile()), e);
    }
  }

  /** Applies each entry once it is authenticated. */
  public static void replay(Path groupDirectory, LogCipher cipher, Applier applier)
      throws IOException {
    BiConsumer<LogPosition, Bytes> apply =
        (position, entry) -> {
          var unused = applier.apply(position, applier.catalog().decodeEntry(entry).orElseThrow());
        };
    new LogAuthenticator(groupDirectory, cipher, false, apply).run();
  }

  private void run() throws IOException {
    new StoredLog(directory).read(this);
  }

  @Override
  public void segment(String file) {
    segment = file;
  }

  @Override
  public void entry(StoredEntry entry) {
    entry
        .open(group, cipher)
        .ifPresent(
            content -> onEntry.accept(new LogPosition(entry.term(), entry.index()), content));
    history.append(entry);
  }

  @Override
  public void damaged(long offset, String reason) {
    if (!allowsTornTail || !StoredLog.isOpenSegment(segment)) {
      throw new Fault(
          Sentinel.LOG_DAMAGED,
          "%s in %s, at offset %s: %s".formatted(segment, directory, offset, reason));
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.resources;

import io.pawl.core.internal.node.backup.BackupSchedule;
import io.pawl.core.internal.node.backup.ScheduledBackups;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.directory.StoredIdentity;
import io.pawl.core.internal.node.keys.CachingKek;
import io.pawl.core.internal.node.keys.KekMeter;
import io.pawl.core.internal.node.lifecycle.ExpectedDatabase;
import io.pawl.core.internal.node.peers.HttpPeerTransport;
import io.pawl.core.internal.node.peers.InProcessTransport;
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.node.peers.Transport;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.node.status.NodeStatus;
import io.pawl.core.internal.protocol.tls.MemberCredentials;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.ports.support.SystemScheduler;
import io.pawl.ports.support.ThreadOwner;
import io.pawl.ports.support.ThreadRole;
import io.pawl.ports.support.Timers;
import io.pawl.ports.system.Entropy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a node opens before it can run a member, and closes after its last member has stopped: the
/// KEK, the locked data directory, the threads and the connections to its peers.
public final class NodeResources implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeResources.class);
  private static final Duration TLS_CHECK_INTERVAL = Duration.ofSeconds(1);

  private final NodeSettings settings;
  private final Optional<MemberCredentials> credentials;
  private final Entropy entropy;
  private final CachingKek kek;
  private final DataDirectory directory;
  private final ThreadOwner threads;
  private final SystemScheduler scheduler;
  private final Executor scrubThread;
  private final Transport transport;
  private final PeerClient peers;
  private final Optional<ScheduledBackups> backups;
  private final NodeStatus status;
  private final ResourceStack parts;

  /// Opens the directory last, so that invalid settings do not create one.
  ///
  /// @param mayJoin whether the data directory may be empty
  /// @throws Fault if something cannot be opened. Everything that was opened is closed
  public static NodeResources open(NodeSettings settings, boolean mayJoin) {
    return ResourceStack.ownedBy(parts -> {
      settings.checkEngines();
      Optional<MemberCredentials> credentials = loadCredentials(settings);
      parts.add(Timers.retain());
      Entropy entropy = new SystemEntropy();
      KekMeter kekMeter = new KekMeter();
      CachingKek kek = parts.add(new CachingKek(kekMeter.measure(settings.kek().get())));
      DataDirectory directory = parts.add(lockDirectory(settings, mayJoin));

      NodeResources node =
          new NodeResources(settings, credentials, entropy, kek, kekMeter, directory, parts);
      credentials.ifPresent(
          it -> parts.add(node.scheduler.repeat(it::refresh, TLS_CHECK_INTERVAL)));
      node.status.updateWarnings(
          /* cluster= */ Optional.empty(),
          /* foreignPeer= */ Optional.empty(),
          /* watchFailures= */ List.of());
      return node;
    });
  }

  private NodeResources(
      NodeSettings settings,
      Optional<MemberCredentials> credentials,
      Entropy entropy,
      CachingKek kek,
      KekMeter kekMeter,
      DataDirectory directory,
      ResourceStack parts) {
    this.settings = settings;
    this.credentials = credentials;
    this.entropy = entropy;
    this.kek = kek;
    this.directory = directory;
    this.parts = parts;
    this.threads = parts.add(new ThreadOwner());
    this.scheduler = new SystemScheduler(settings.wallClock(), threads, ThreadRole.BACKGROUND);
    this.scrubThread = threads.pool(ThreadRole.SCRUB, 1);
    // A member also sends requests to itself, which a standalone node delivers without a socket.
    this.transport =
        settings.isStandalone()
            ? new InProcessTransport(threads)
            : parts.add(
                new HttpPeerTransport(credentials.map(it -> it.members().context()).orElse(null)));
    this.peers = new PeerClient(transport);
    this.backups = Optional.ofNullable(settings.backups()).map(this::scheduledBackups);
    this.status = new NodeStatus(settings, directory, kek, kekMeter, credentials, peers, backups);
  }

  private static Optional<MemberCredentials> loadCredentials(NodeSettings settings) {
    TlsFiles files = settings.tls();
    if (files == null) {
      return Optional.empty();
    }
    return Optional.of(
        new MemberCredentials(
            files,
            settings.name(),
            List.of(
                settings.listen().advertised().getHost(), settings.http().advertised().getHost())));
  }

  private static DataDirectory lockDirectory(NodeSettings settings, boolean mayJoin) {
    DataDirectory directory =
        DataDirectory.open(settings, stored -> requireExpected(settings, stored, mayJoin));
    Path data = settings.data();
    directory
        .manifest()
        .member()
        .ifPresentOrElse(
            member -> LOG.info("{} holds database {}.", data, member.clusterId().database()),
            () ->
                LOG.info(
                    "Found no data in {}. Check that path, unless this node or its disk is new.",
                    data));
    return directory;
  }

  private static void requireExpected(
      NodeSettings settings, StoredIdentity stored, boolean mayJoin) {
    if (stored.member().isEmpty() && !mayJoin) {
      stored.requireNoUnrecordedMember();
    }
    String directory = settings.data().toAbsolutePath().toString();
    Fault.throwIfPresent(
        new ExpectedDatabase(settings.database())
            .refusalToOpen(directory, stored.member(), mayJoin));
  }

  private ScheduledBackups scheduledBackups(BackupSchedule schedule) {
    return new ScheduledBackups(
        schedule,
        settings.name(),
        directory.backups()::scheduled,
        directory.backups()::ledger,
        scheduler,
        threads.pool(ThreadRole.BACKUP, 1));
  }

  public NodeSettings settings() {
    return settings;
  }

  /// Empty without TLS.
  public Optional<MemberCredentials> credentials() {
    return credentials;
  }

  public Entropy entropy() {
    return entropy;
  }

  public CachingKek kek() {
    return kek;
  }

  public DataDirectory directory() {
    return directory;
  }

  public ThreadOwner threads() {
    return threads;
  }

  public SystemScheduler scheduler() {
    return scheduler;
  }

  public Executor scrubThread() {
    return scrubThread;
  }

  public Transport transport() {
    return transport;
  }

  public PeerClient peers() {
    return peers;
  }

  /// Empty if none are scheduled.
  public Optional<ScheduledBackups> backups() {
    return backups;
  }

  public NodeStatus status() {
    return status;
  }

  @Override
  public void close() {
    parts.close();
  }
}

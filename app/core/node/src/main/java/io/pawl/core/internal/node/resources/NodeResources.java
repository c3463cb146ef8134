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
/// KEK, the locked data directory, the owner of its threads, the connections to its peers, its
/// scheduled backups and its status.
///
/// @param credentials empty without TLS
/// @param scrubThread serves the scrubber of each member in turn
/// @param backups empty if none are scheduled
public record NodeResources(
    NodeSettings settings,
    Optional<MemberCredentials> credentials,
    Entropy entropy,
    CachingKek kek,
    DataDirectory directory,
    ThreadOwner threads,
    SystemScheduler scheduler,
    Executor scrubThread,
    Transport transport,
    PeerClient peers,
    Optional<ScheduledBackups> backups,
    NodeStatus status) {
  private static final Logger LOG = LoggerFactory.getLogger(NodeResources.class);
  private static final Duration TLS_CHECK_INTERVAL = Duration.ofSeconds(1);

  /// Opens the resources, and adds those that must be closed to `toClose`.
  ///
  /// @param mayJoin whether the data directory may be empty
  /// @throws Fault if something cannot be opened
  public static NodeResources open(NodeSettings settings, boolean mayJoin, ResourceStack toClose) {
    // The engines, the certificates and the KEK come first, so that bad ones create no directory.
    settings.checkEngines();
    Optional<MemberCredentials> credentials = loadCredentials(settings);
    toClose.add(Timers.retain());
    Entropy entropy = new SystemEntropy();
    KekMeter kekMeter = new KekMeter();
    CachingKek kek = toClose.add(new CachingKek(kekMeter.measure(settings.kek().get())));
    DataDirectory directory = toClose.add(lockDirectory(settings, mayJoin));

    ThreadOwner threads = toClose.add(new ThreadOwner());
    SystemScheduler scheduler =
        new SystemScheduler(settings.wallClock(), threads, ThreadRole.BACKGROUND);
    Executor scrubThread = threads.pool(ThreadRole.SCRUB, 1);

    // A member also sends requests to itself, which a standalone node delivers without a socket.
    Transport transport =
        settings.isStandalone()
            ? new InProcessTransport(threads)
            : toClose.add(
                new HttpPeerTransport(credentials.map(it -> it.members().context()).orElse(null)));
    PeerClient peers = new PeerClient(transport);

    Optional<ScheduledBackups> backups = scheduledBackups(settings, directory, scheduler, threads);
    NodeStatus status =
        new NodeStatus(settings, directory, kek, kekMeter, credentials, peers, backups);
    credentials.ifPresent(it -> toClose.add(scheduler.repeat(it::refresh, TLS_CHECK_INTERVAL)));
    status.updateWarnings(
        /* cluster= */ Optional.empty(),
        /* foreignPeer= */ Optional.empty(),
        /* watchFailures= */ List.of());
    return new NodeResources(
        settings,
        credentials,
        entropy,
        kek,
        directory,
        threads,
        scheduler,
        scrubThread,
        transport,
        peers,
        backups,
        status);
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
                settings.raft().advertised().getHost(), settings.http().advertised().getHost())));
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
      stored.requireNoLogWithoutMarker();
    }
    String directory = settings.data().toAbsolutePath().toString();
    Fault.throwIfPresent(
        new ExpectedDatabase(settings.database())
            .refusalToOpen(directory, stored.member(), mayJoin));
  }

  private static Optional<ScheduledBackups> scheduledBackups(
      NodeSettings settings,
      DataDirectory directory,
      SystemScheduler scheduler,
      ThreadOwner threads) {
    BackupSchedule schedule = settings.backups();
    if (schedule == null) {
      return Optional.empty();
    }
    return Optional.of(
        new ScheduledBackups(
            schedule,
            settings.name(),
            directory.backups()::scheduled,
            directory.backups()::ledger,
            scheduler,
            threads.pool(ThreadRole.BACKUP, 1)));
  }
}

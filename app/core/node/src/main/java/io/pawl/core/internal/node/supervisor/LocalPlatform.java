// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.supervisor;

import com.google.common.base.Throwables;
import io.pawl.core.internal.node.creation.RecoveryReplay;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.lifecycle.Platform;
import io.pawl.core.internal.node.lifecycle.RecoveryMode;
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.node.resources.NodeResources;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.log.LogSummary;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.Promise;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Performs the lifecycle's effects on the data directory and the network. It leaves the start and
/// the stop of a member to the [Supervisor].
final class LocalPlatform implements Platform {
  /// The lifecycle's messages are the supervisor's.
  private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

  private final NodeSettings settings;
  private final DataDirectory directory;
  private final PeerClient peers;
  private final RecoveryReplay replay;
  private final Consumer<MemberIdentity> startMember;
  private final Runnable stopMember;

  LocalPlatform(
      NodeResources resources, Consumer<MemberIdentity> startMember, Runnable stopMember) {
    this.settings = resources.settings();
    this.directory = resources.directory();
    this.peers = resources.peers();
    this.replay = new RecoveryReplay(settings, directory, resources.kek(), resources.entropy());
    this.startMember = startMember;
    this.stopMember = stopMember;
  }

  @Override
  public void start(MemberIdentity identity) {
    startMember.accept(identity);
  }

  @Override
  public void stop() {
    stopMember.run();
  }

  /// Creates the log before the manifest names the member, so that a missing log means data loss.
  @Override
  public MemberIdentity allocate(ClusterId cluster) {
    MemberIdentity member = directory.members().allocate(cluster, /* bootstrapper= */ false);
    directory.logOf(member).create();
    return member;
  }

  @Override
  public Rebuilt replay(MemberIdentity stopped, RecoveryMode mode) {
    return replay.run(stopped, mode);
  }

  @Override
  public void discard(MemberIdentity member) {
    directory.members().delete(member.id());
  }

  @Override
  public void disownAllExcept(List<MemberIdentity> members) {
    for (Path kept : directory.members().disownAllExcept(members)) {
      LOG.warn(
          "{} may have writes that were not recovered. Delete it when you no longer need them.",
          kept);
    }
  }

  @Override
  public void writeManifest(Optional<MemberIdentity> member) {
    member.ifPresentOrElse(directory.members()::writeManifest, directory.manifest()::delete);
  }

  @Override
  public void cleanUp() {
    directory.members().deleteDisposable();
    directory.backups().deleteRecovery();
  }

  @Override
  public LogSummary summarize(MemberIdentity stopped) {
    return directory.logOf(stopped).summarize();
  }

  @Override
  public boolean canRebuildStore(MemberIdentity stopped) {
    return directory.logOf(stopped).canRebuildStore();
  }

  @Override
  public void quarantineStore(MemberIdentity stopped) {
    directory.filesOf(stopped).quarantineStore();
  }

  @Override
  public Optional<Promise> requestPromise(RaftMember peer, ClusterId cluster) {
    var request = new MemberApi.PromiseRequest(cluster.toString(), settings.name().value());
    try {
      return Optional.of(peers.requestPromise(peer, request).join())
          .filter(promise -> promise.id().equals(peer.id()));
    } catch (CompletionException e) {
      Throwable cause = Throwables.getRootCause(e);
      if (cause instanceof Fault refusal && refusal.sentinel() == ClusterError.RECOVERY_REFUSED) {
        throw ClusterError.RECOVERY_REFUSED.fault(
            e, "%s reports: %s", peer.node(), refusal.detail());
      }
      LOG.warn("{} has not promised to leave the old cluster. {}", peer.node(), cause.toString());
      return Optional.empty();
    }
  }

  @Override
  public void log(Level level, String message) {
    LOG.atLevel(level).log(message);
  }
}

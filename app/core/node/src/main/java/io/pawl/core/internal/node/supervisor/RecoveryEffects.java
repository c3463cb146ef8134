// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.supervisor;

import com.google.common.base.Throwables;
import io.pawl.core.internal.node.creation.RecoveryReplay;
import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.lifecycle.Event;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.lifecycle.Rebuilt;
import io.pawl.core.internal.node.lifecycle.RecoveryMode;
import io.pawl.core.internal.node.peers.PeerClient;
import io.pawl.core.internal.node.resources.NodeResources;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.ports.log.RaftMember;
import io.pawl.ports.peers.Promise;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Performs the effects that only the recovery of a cluster has, for the [Supervisor].
final class RecoveryEffects {
  /// Uses the logger of the [Supervisor], so that the messages of the lifecycle have one source.
  private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

  private final NodeSettings settings;
  private final DataDirectory directory;
  private final PeerClient peers;
  private final RecoveryReplay replay;

  RecoveryEffects(NodeResources resources) {
    this.settings = resources.settings();
    this.directory = resources.directory();
    this.peers = resources.peers();
    this.replay = new RecoveryReplay(settings, directory, resources.kek(), resources.entropy());
  }

  Event.Replayed replay(MemberIdentity stopped, RecoveryMode mode) {
    Rebuilt rebuilt = replay.run(stopped, mode);
    return new Event.Replayed(rebuilt, directory.logOf(stopped).summarize());
  }

  /// Asks a peer to leave its cluster. Returns empty if the peer cannot promise, does not respond
  /// in time, or is no longer the same member.
  ///
  /// @throws Fault `RECOVERY_REFUSED` if the peer objects to the recovery
  Optional<Promise> requestPromise(RaftMember peer, ClusterId cluster) {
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

  void disownAllExcept(List<MemberIdentity> members) {
    for (Path kept : directory.members().disownAllExcept(members)) {
      LOG.warn(
          "{} may have writes that were not recovered. Delete it when you no longer need them.",
          kept);
    }
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import com.google.common.base.Throwables;
import io.pawl.app.service.keys.Keys;
import io.pawl.app.service.keys.RaftCipher;
import io.pawl.app.service.keys.WriterSessions;
import io.pawl.domain.OrderedBytes;
import io.pawl.domain.Proposal;
import io.pawl.domain.RequestId;
import io.pawl.domain.State;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.ports.Entropy;
import io.pawl.ports.MemberRole;
import io.pawl.ports.ReplicatedLog;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Unwraps newly added keys, and registers an epoch under the active raft key, so that this member
 * can append as soon as it is elected. In a new cluster, the leader proposes the initial keys. Runs
 * periodically, and blocks.
 */
final class KeyMaintenance implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(KeyMaintenance.class);

  private final OrderedBytes rows;
  private final ReplicatedLog log;
  private final Keys keys;
  private final RaftCipher raftCipher;
  private final WriterSessions sessions;
  private final Entropy entropy;

  KeyMaintenance(
      OrderedBytes rows,
      ReplicatedLog log,
      Keys keys,
      RaftCipher raftCipher,
      WriterSessions sessions,
      Entropy entropy) {
    this.rows = rows;
    this.log = log;
    this.keys = keys;
    this.raftCipher = raftCipher;
    this.sessions = sessions;
    this.entropy = entropy;
  }

  @Override
  public void run() {
    try {
      maintain(new State(rows));
    } catch (RuntimeException e) {
      Throwable cause = Throwables.getRootCause(e);
      boolean isRoutine = cause instanceof Fault fault && fault.sentinel() == Sentinel.NO_LEADER;
      if (!isRoutine) {
        LOG.warn("Cannot start using the cluster's latest keys. The node will retry.", e);
      }
    }
  }

  private void maintain(State state) {
    if (state.keys().ring().isEmpty() && log.status().role() == MemberRole.LEADER) {
      RequestId id = entropy.requestId(state.revision());
      raftCipher.bootstrap().ifPresent(first -> log.propose(new Proposal(id, first)).join());
    }
    Optional<KeyRing> ring = state.keys().ring();
    if (ring.isPresent()) {
      keys.refresh(ring.get());
      destroyRetiredKeys(ring.get(), state);
      raftCipher.sealUnder(ring.get().activeRaft(), sessions).join();
    }
  }

  /** A key that is missing from the ring may also belong to an entry that has yet to be applied. */
  private void destroyRetiredKeys(KeyRing ring, State state) {
    for (DekId id : keys.keystore().ids()) {
      if (ring.find(id).isEmpty() && state.keys().isRetired(id)) {
        keys.keystore().remove(id);
        sessions.forget(id);
      }
    }
  }
}

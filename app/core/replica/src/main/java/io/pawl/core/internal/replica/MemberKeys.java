// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import io.pawl.core.internal.replica.cluster.Consensus;
import io.pawl.core.internal.replica.keys.KekReplacer;
import io.pawl.core.internal.replica.keys.KeyDestruction;
import io.pawl.core.internal.replica.keys.KeyGenerator;
import io.pawl.core.internal.replica.keys.KeyMaintenance;
import io.pawl.core.internal.replica.keys.RaftCipher;
import io.pawl.core.internal.replica.keys.Rekey;
import io.pawl.core.internal.replica.keys.RingRotation;
import io.pawl.core.internal.replica.keys.Sealers;
import io.pawl.core.internal.replica.keys.UnwrappedKeys;
import io.pawl.core.internal.replica.keys.WriterSessions;
import io.pawl.domain.machine.State;
import io.pawl.ports.system.Entropy;

/// Wires together the objects that use and manage a replica's keys, and gives access to them.
/// `unwrapped`, `generator` and `raftCipher` are passed in, because they must exist before the log
/// starts. The others need the running log, and are created here.
public final class MemberKeys {
  private final UnwrappedKeys unwrapped;
  private final KeyGenerator generator;
  private final RaftCipher raftCipher;
  private final WriterSessions sessions;
  private final Sealers sealers;
  private final KeyMaintenance maintenance;
  private final RingRotation rotation;
  private final KeyDestruction destruction;
  private final Rekey rekey;
  private final KekReplacer kekReplacer;

  MemberKeys(
      Replica.Settings settings,
      UnwrappedKeys unwrapped,
      KeyGenerator generator,
      RaftCipher raftCipher,
      Consensus consensus) {
    State state = consensus.state();
    Entropy entropy = settings.ports().entropy();
    this.unwrapped = unwrapped;
    this.generator = generator;
    this.raftCipher = raftCipher;
    this.sessions =
        new WriterSessions(
            settings.name(),
            unwrapped.keystore(),
            consensus.log(),
            state,
            entropy,
            settings.keyCounts());
    this.sealers = new Sealers(state, unwrapped, sessions);
    this.maintenance = new KeyMaintenance(state, unwrapped, raftCipher, sessions, consensus);
    this.rotation = new RingRotation(generator);
    this.destruction =
        new KeyDestruction(consensus.cluster(), raftCipher::appendsUnder, settings.storeEraser());
    this.rekey = new Rekey(generator, destruction);
    this.kekReplacer = new KekReplacer(generator, destruction, rekey, consensus);
  }

  public UnwrappedKeys unwrapped() {
    return unwrapped;
  }

  public KeyGenerator generator() {
    return generator;
  }

  public RaftCipher raftCipher() {
    return raftCipher;
  }

  public WriterSessions sessions() {
    return sessions;
  }

  public Sealers sealers() {
    return sealers;
  }

  public KeyMaintenance maintenance() {
    return maintenance;
  }

  public RingRotation rotation() {
    return rotation;
  }

  public KeyDestruction destruction() {
    return destruction;
  }

  public Rekey rekey() {
    return rekey;
  }

  public KekReplacer kekReplacer() {
    return kekReplacer;
  }
}

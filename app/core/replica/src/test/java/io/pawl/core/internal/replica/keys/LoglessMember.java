// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.keys;

import static io.pawl.core.internal.replica.TestStates.CLUSTER;
import static io.pawl.core.internal.replica.TestStates.ENTROPY;
import static io.pawl.core.internal.replica.TestStates.KEK;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.replica.RemoteKek;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.TestLocation;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.commit.Confidential;
import io.pawl.domain.commit.SealedCommand;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.Receipts;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.Applier;
import java.util.List;

/// A member's keys, cipher and state machine. A test carries the log's entries between members.
final class LoglessMember {
  private static final byte[] CONTEXT = {1, 2, 3};

  final RemoteKek kek = new RemoteKek();
  final UnwrappedKeys keys = new UnwrappedKeys(kek, new Keystore(CLUSTER));
  final StoreApplier applier =
      new StoreApplier(CLUSTER, TestStates.open(new TestLocation(), kek), keys::find);
  final RaftCipher cipher = RaftCipher.of(keys, applier.state());

  /// Returns a member that has applied a bootstrap.
  static LoglessMember bootstrapped() {
    LoglessMember member = new LoglessMember();
    member.apply(member.firstEntry());
    return member;
  }

  /// Returns the entry that starts a new cluster's log, and carries its bootstrap.
  byte[] firstEntry() {
    cipher.offer(TestStates.firstKeys(KEK, ClusterVersion.SUPPORTED));
    return cipher.macConfiguration(CONTEXT);
  }

  /// Returns an entry as this member would store it, if it were the leader.
  byte[] append(Proposal... entry) {
    List<Proposal> proposals = List.of(entry);
    return cipher.mac(proposals).apply(Proposal.encode(proposals).toArray(), CONTEXT);
  }

  @CanIgnoreReturnValue
  Bytes verify(byte[] stored) {
    return Bytes.wrap(cipher.verify(stored, CONTEXT));
  }

  @CanIgnoreReturnValue
  List<Result> apply(byte[] stored) {
    LogPosition next = new LogPosition(1, applier.applied().index() + 1);
    return applier.apply(new Applier.Entry(next, cipher.openEntry(verify(stored))));
  }

  KeyRing ring() {
    return KeyRing.storedIn(applier.state()).orElseThrow();
  }

  /// Seals a command under the active raft key, which this member must have unwrapped.
  Proposal seal(Confidential command) {
    return SealedCommand.seal(newId(), command, sealer(keys.keystore(), ring().activeRaft()));
  }

  /// Returns a sealer whose epoch is not registered. No cipher can tell the difference.
  static Sealer sealer(Keystore keys, DekId key) {
    Registration writer =
        new Registration(key, new NodeId(1), new LocalEpoch(0), ENTROPY.incarnation());
    return new Sealer(
        keys, new Receipts(keys.cluster()).redeem(writer, /* revision= */ 1), ENTROPY);
  }

  static Proposal unsealed(Command command) {
    return new Proposal(newId(), command);
  }

  static RequestId newId() {
    return ENTROPY.requestId(0);
  }
}

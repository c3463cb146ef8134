// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import io.pawl.domain.key.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.RunningLog;
import java.util.List;
import java.util.function.BooleanSupplier;

/// A cluster of three members, addressed by their names. Each implementation of the log provides
/// one to [ReplicatedLogContract].
public interface LogFixture {
  List<String> NAMES = List.of("n1", "n2", "n3");

  /// The key that the members' appliers must report for every snapshot.
  DekId SNAPSHOT_KEY = new DekId(1);

  RunningLog log(String name);

  /// The cipher that a member's log gets at every start.
  FakeLogCipher cipher(String name);

  /// The numbers of the proposals that a member has applied or got from a snapshot, in order. The
  /// contract explains the numbers.
  List<Long> applied(String name);

  /// The entries of a stopped member, as they are on its disk.
  Bytes storedEntries(String name);

  /// Stops a member from applying entries. It keeps replicating them.
  void pause(String name);

  void resume(String name);

  void stop(String name);

  /// Starts a stopped member with the state that it had.
  void restart(String name);

  /// Starts a stopped member with its log, but with an empty state.
  void rebuild(String name);

  /// Lets the cluster run until the condition holds, and fails if it never does.
  void await(BooleanSupplier condition);

  void close();
}

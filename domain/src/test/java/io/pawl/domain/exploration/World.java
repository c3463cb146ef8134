// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.exploration;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.pawl.domain.registry.WriterRow;
import io.pawl.domain.seal.Nonce;
import java.util.Collections;
import java.util.Optional;

/// One state of the model. Its components are the variables of the TLA+ module.
///
/// @param memory the in-memory state of each process
/// @param row the registry's row for the slot
/// @param earlier the rows that a rollback or a restore can bring back
/// @param retired whether the key has left the key ring
/// @param sessions the number of sessions opened so far
/// @param spent every nonce used so far, with its salt
/// @param reused whether any nonce has been used twice
record World(
    ImmutableList<Session> memory,
    Optional<WriterRow> row,
    ImmutableSet<Optional<WriterRow>> earlier,
    boolean retired,
    int sessions,
    ImmutableSet<UsedNonce> spent,
    boolean reused) {

  enum Phase {
    OFF,
    ASKING,
    HOLDING
  }

  /// A process's current session.
  ///
  /// @param number unique, starting at 1. It stands in for the random incarnation and salt
  /// @param count the number of nonces used so far
  record Session(Phase phase, int epoch, int number, int count) {
    static final Session OFF = new Session(Phase.OFF, 0, 0, 0);
  }

  /// A nonce and the salt that it was used with. If salts are disabled, every session uses 0.
  record UsedNonce(int salt, Nonce nonce) {
    @Override
    public String toString() {
      String hex = nonce.bytes().toHex();
      String text = hex.substring(0, 4) + " " + hex.substring(4, 8) + " " + hex.substring(8);
      return salt == 0 ? text : text + " and salt " + salt;
    }
  }

  static World initial(Configuration configuration) {
    return new World(
        ImmutableList.copyOf(Collections.nCopies(configuration.processes().size(), Session.OFF)),
        Optional.empty(),
        configuration.isEnabled("Forgetting") || configuration.isEnabled("Restores")
            ? ImmutableSet.of(Optional.empty())
            : ImmutableSet.of(),
        false,
        0,
        ImmutableSet.of(),
        false);
  }

  /// The highest epoch in the registry, or 0.
  int lastEpoch() {
    return row.map(stored -> stored.lastEpoch().value()).orElse(0);
  }

  World with(int process, Session session) {
    ImmutableList.Builder<Session> after = ImmutableList.builder();
    for (int i = 0; i < memory.size(); i++) {
      after.add(i == process ? session : memory.get(i));
    }
    return new World(
        after.build(), row, earlier, retired, Math.max(sessions, session.number()), spent, reused);
  }

  World with(WriterRow stored) {
    return new World(
        memory,
        Optional.of(stored),
        earlier.isEmpty() ? earlier : and(earlier, Optional.of(stored)),
        retired,
        sessions,
        spent,
        reused);
  }

  World revertedTo(Optional<WriterRow> before) {
    return new World(memory, before, earlier, retired, sessions, spent, reused);
  }

  World restoredFrom(Optional<WriterRow> backup, boolean retiresKey) {
    return new World(memory, backup, earlier, retiresKey, sessions, spent, reused);
  }

  World with(UsedNonce used) {
    return new World(
        memory, row, earlier, retired, sessions, and(spent, used), reused || spent.contains(used));
  }

  private static <E> ImmutableSet<E> and(ImmutableSet<E> set, E element) {
    return ImmutableSet.<E>builder().addAll(set).add(element).build();
  }
}

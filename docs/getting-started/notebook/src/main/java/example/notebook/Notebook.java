// SPDX-License-Identifier: Apache-2.0
package example.notebook;

import io.pawl.app.replica.Replica;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
import io.pawl.domain.log.RequestId;
import io.pawl.domain.log.Result;
import io.pawl.domain.machine.Catalog;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.KeyTable;
import io.pawl.domain.registry.RegistrySlice;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.LogError;
import io.pawl.ports.system.Entropy;
import java.util.List;
import java.util.function.Supplier;

/** Writes and reads notes on one member. Every method blocks, and fails with a {@link Fault}. */
record Notebook(Replica replica, Entropy entropy) {
  static final Catalog CATALOG = new Catalog(List.of(new RegistrySlice(), new NoteSlice()));

  void write(String title, String content) {
    submit(() -> new PutNote(encrypt(title, content)));
  }

  /** Sees every write that any member has acknowledged. */
  String read(String title) {
    return Retries.call(() -> NoteTable.get(currentState(), title).map(this::decrypt))
        .orElseThrow(() -> new Fault(NoteError.NOTE_UNKNOWN, "No note is titled " + title + "."));
  }

  /** Returns the active storage key, once the cluster has one and this member has caught up. */
  DekId awaitActiveKey() {
    return Retries.call(() -> activeKey(currentState()));
  }

  /**
   * Replicates a command. All attempts share a request id, so at most one takes effect.
   *
   * @param command called for each attempt, because the active key may have changed
   */
  Result.Done submit(Supplier<Command> command) {
    RequestId id = entropy.requestId(Retries.call(() -> currentState().revision()));
    return Retries.call(
        () -> replica.log().propose(new Proposal(id, command.get())).join().orThrow());
  }

  private Note encrypt(String title, String content) {
    return new Note(title, replica.encrypt(Bytes.utf8(content), Note.context(title)));
  }

  private String decrypt(Note note) {
    return replica.decrypt(note.content()).decodeUtf8().orElseThrow();
  }

  private State currentState() {
    if (!replica.log().readBarrier().join()) {
      throw new Fault(LogError.NO_LEADER, "This member could not catch up with a leader.");
    }
    return replica.state();
  }

  private static DekId activeKey(State state) {
    return KeyTable.activeStorageKey(state)
        .orElseThrow(
            () -> new Fault(LogError.NO_LEADER, "No leader has committed the first keys yet."));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server;

import io.pawl.domain.key.KeyTable;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.Schema;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.machine.TableSpec;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountType;
import io.pawl.secrets.server.state.mount.Mountable;
import java.util.List;
import java.util.Optional;

/** The state of {@link Notes}. A row holds an envelope, and a counter its version. */
public final class NotesSlice implements Slice, Mountable {
  private static final MountType ENGINE = MountType.engine(1, "notes").withVersion(1);
  private static final MountType ENGINE_V2 = MountType.engine(2, "notes").withVersion(2);
  private static final MountType LOGIN_METHOD = MountType.loginMethod(3, "badge");
  private static final MountType UNVERSIONED = MountType.engine(4, "unversioned");

  public static final Mount MOUNT = new Mount("secret/", 0, ENGINE_V2, Mount.Settings.UNSET);

  private static final Bytes ENVELOPES = Bytes.utf8("!note|");
  private static final Bytes VERSIONS = Bytes.utf8("!note-version|");

  record Put(String name, Bytes envelope) implements Command {
    static final int OPCODE = 0xf0;

    @Override
    public StoredResult decide(CommandTransaction tx) {
      return KeyTable.refusalUnlessActive(tx, Envelope.key(envelope).orElseThrow())
          .orElseGet(() -> store(tx));
    }

    private StoredResult store(CommandTransaction tx) {
      Bytes version = VERSIONS.concat(Bytes.utf8(name));
      tx.put(keyOf(name), envelope);
      tx.add(version, 1);
      return new Result.Done(tx.newRevision(), tx.counter(version));
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(OPCODE).string(name).blob(envelope);
    }
  }

  /** Removes a note, if it exists. */
  public record Purge(String name) implements Command {
    static final int OPCODE = 0xf1;

    @Override
    public StoredResult decide(CommandTransaction tx) {
      if (tx.get(keyOf(name)).isPresent()) {
        tx.remove(keyOf(name));
      }
      return tx.done();
    }

    @Override
    public Priority priority() {
      return Priority.PURGE;
    }

    @Override
    public void writeTo(ByteWriter out) {
      out.u8(OPCODE).string(name);
    }
  }

  static Bytes keyOf(String name) {
    return ENVELOPES.concat(Bytes.utf8(name));
  }

  @Override
  public void declare(Schema schema) {
    schema.command(Put.OPCODE, in -> new Put(in.string("name"), in.blob("envelope")));
    schema.command(Purge.OPCODE, in -> new Purge(in.string("name")));
    schema.tables(List.of(TableSpec.index(ENVELOPES), TableSpec.ofNumbers(VERSIONS)));
  }

  @Override
  public List<MountType> mountTypes() {
    return List.of(ENGINE, ENGINE_V2, LOGIN_METHOD, UNVERSIONED);
  }

  @Override
  public Optional<Mount> initialMount() {
    return Optional.of(MOUNT);
  }
}

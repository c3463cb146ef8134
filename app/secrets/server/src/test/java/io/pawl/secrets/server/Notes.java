// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server;

import io.pawl.core.internal.replica.keys.StorageCipher;
import io.pawl.domain.machine.BoundEnvelope;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.spi.Host;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;

/** A minimal store of encrypted strings, for tests of the server that need a feature. */
public record Notes(StorageCipher cipher) {
  public static final Feature FEATURE =
      new Feature() {
        @Override
        public Slice slice() {
          return new NotesSlice();
        }

        @Override
        public void install(Host host) {
          Notes notes = host.provide(Notes.class, new Notes(host.storageCipher()));
          host.vaultRoutes()
              .post(
                  "{notes2}/note", call -> notes.put("note", "").map(version -> Response.of(204)));
        }
      };

  /** Stores a note, and returns its version. */
  public Operation<Long> put(String name, String content) {
    return Operation.write(
            "note.put",
            Permission.on(name, Capability.UPDATE),
            context ->
                cipher
                    .encrypt(Bytes.utf8(content), Bytes.utf8(name), context)
                    .thenCompose(envelope -> context.propose(new NotesSlice.Put(name, envelope)))
                    .thenApply(result -> result.orThrow().version()))
        .withResources(name);
  }

  /** Reads a note, which must exist. */
  public Operation<String> get(String name) {
    return Operation.read(
            "note.get",
            Permission.on(name, Capability.READ),
            context -> {
              Bytes envelope = context.state().get(NotesSlice.keyOf(name)).orElseThrow();
              return cipher.decrypt(new BoundEnvelope(name, envelope, Bytes.utf8(name)), context);
            })
        .map(plaintext -> plaintext.decodeUtf8().orElseThrow());
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.features.restore;

import static io.pawl.app.features.TestFeatures.KV;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.app.replica.jobs.Threads;
import io.pawl.app.replica.keys.StorageCipher;
import io.pawl.app.server.http.InMemoryApi;
import io.pawl.app.server.http.InMemoryRestore;
import io.pawl.app.server.spi.Feature;
import io.pawl.app.server.spi.Host;
import io.pawl.domain.key.DekId;
import io.pawl.domain.log.StoredResult;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Slice;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.Transaction;
import io.pawl.domain.registry.Ciphertext;
import io.pawl.domain.registry.KeyChange;
import io.pawl.domain.registry.KeyTable;
import io.pawl.domain.registry.SealedTable;
import io.pawl.domain.seal.BoundEnvelope;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A sealed table in the secret store, with its background jobs and its restore. */
final class SealedTableRestoreTest {
  private static final SealedTable NOTES = SealedTable.named("note");
  private static final Bytes KEPT = Bytes.utf8("kept");
  private static final Bytes LOST = Bytes.utf8("lost");

  private final List<StorageCipher> ciphers = new ArrayList<>();
  private final InMemoryApi api =
      new InMemoryApi(
          List.of(
              KV,
              feature(NOTES),
              feature(schema -> schema.command(Put.OPCODE, in -> new Put(Ciphertext.read(in))))));

  private record Put(Ciphertext note) implements Command {
    static final int OPCODE = 0x80;

    @Override
    public StoredResult decide(Transaction tx) {
      NOTES.put(tx, note);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      note.writeTo(out.u8(OPCODE));
    }
  }

  @Test
  void rows_follow_the_active_key_through_a_rotation_and_a_restore() {
    put(KEPT);
    Bytes backup = InMemoryRestore.backUp(api);
    put(LOST);
    DekId old = KeyTable.activeStorageKey(state()).orElseThrow();
    api.operator.post("keys", "purpose", "storage").expect(200);
    api.runJobs();
    DekId active = KeyTable.activeStorageKey(state()).orElseThrow();
    assertThat(NOTES.envelopesUnder(state(), active)).isEqualTo(2);
    api.commit(List.of(new KeyChange.Retire(old)));
    assertThat(KeyTable.isRetired(state(), old)).isTrue();

    InMemoryRestore.run(api, backup, /* keepTokens= */ false);

    assertThat(NOTES.contains(state(), LOST)).isFalse();
    assertThat(NOTES.envelopesUnder(state(), old)).isZero();
    assertThat(NOTES.envelopesUnder(state(), active)).isEqualTo(1);
    BoundEnvelope restored = NOTES.envelope(state(), KEPT).orElseThrow();
    assertThat(restored.key()).isEqualTo(active);
    assertThat(ciphers.get(0).decrypt(restored, Threads.DIRECT)).isCompletedWithValue(KEPT);
  }

  private void put(Bytes key) {
    CompletableFuture<Sealer> sealer = ciphers.get(0).sealer(Threads.DIRECT);
    State settled = state();
    assertThat(sealer).isCompleted();
    api.commit(List.of(new Put(NOTES.seal(settled, sealer.join(), key, key))));
  }

  private State state() {
    api.advance(Duration.ofSeconds(1));
    return api.states().get(0);
  }

  private Feature feature(Slice slice) {
    return new Feature() {
      @Override
      public Slice slice() {
        return slice;
      }

      @Override
      public void install(Host host) {
        ciphers.add(host.storageCipher());
      }
    };
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.snapshot;

import static io.pawl.core.internal.replica.TestStates.CLUSTER;
import static io.pawl.core.internal.replica.TestStates.ENTROPY;
import static io.pawl.core.internal.replica.TestStates.KEK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import com.google.crypto.tink.subtle.AesGcmHkdfStreaming;
import io.pawl.domain.arbitrary.KeyFixtures;
import io.pawl.domain.commit.ApplicationRows;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KekHistory;
import io.pawl.domain.key.KekId;
import io.pawl.domain.key.KeyRingCodec;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Rows;
import io.pawl.domain.machine.State;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.seal.NonceSequence;
import io.pawl.domain.seal.Receipts;
import io.pawl.domain.seal.Sealer;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.kek.KekReplacement;
import io.pawl.ports.testkit.InMemoryKek;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Writes backups in the format of Pawl 5.1, to cover the variants that no golden backup has. Only
/// the golden backups, which the command's tests restore, show what that release really wrote.
final class Release5BackupTest {
  private static final long REVISION = 42;
  private static final Kek OTHER_KEK = new InMemoryKek(2);
  private static final KekHistory HISTORY =
      KekHistory.startingWith(new KekId(7)).replacedBy(idOf(KEK));

  /// A restore has carried this key over from another cluster, to which it is still bound.
  private final Key inherited = new Key(new ClusterId(3, 4), 1, Purpose.STORAGE);

  private final Key storage = new Key(CLUSTER, 2, Purpose.STORAGE);
  private final Key raft = new Key(CLUSTER, 3, Purpose.RAFT);

  /// The rows as Pawl 5.1 stored them.
  private final Map<Bytes, Bytes> stored = new TreeMap<>();

  @TempDir Path directory;

  private record Key(KeyBinding binding, SecretBytes secret) {
    Key(ClusterId cluster, long id, Purpose purpose) {
      this(new KeyBinding(cluster, new DekId(id), purpose), SecretBytes.filledBy(ENTROPY::fill));
    }
  }

  Release5BackupTest() {
    stored.put(State.CLUSTER_VERSION, new ByteWriter().u16(6).toBytes());
    stored.put(State.REVISION, Rows.u64(REVISION));
    stored.put(KeyRingCodec.KEY, ring(KEK, Optional.of(HISTORY)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void values_are_decrypted_and_the_other_rows_are_converted_kept_or_dropped(boolean namesKek)
      throws Exception {
    putValue("note|new", "under the active key", storage);
    putValue("note|old", "under an inherited key", inherited);
    stored.put(Bytes.utf8("!writers|1"), Bytes.utf8("kept"));
    stored.put(Bytes.utf8("!result|1"), Bytes.utf8("dropped"));

    Backup backup = Backup.authenticate(write(namesKek), KEK);

    assertThat(backup.cluster()).isEqualTo(CLUSTER);
    assertThat(rowsOf(backup))
        .containsOnly(
            entry(State.CLUSTER_VERSION, ClusterVersion.V7.writeTo(new ByteWriter()).toBytes()),
            entry(State.REVISION, Rows.u64(REVISION)),
            entry(KeyRingCodec.KEY, KeyRingCodec.encode(backup.ring())),
            entry(ApplicationRows.COUNT, Rows.u64(2)),
            applicationRow("note|new", "under the active key"),
            applicationRow("note|old", "under an inherited key"),
            entry(Bytes.utf8("!writers|1"), Bytes.utf8("kept")));
  }

  @Test
  void a_backup_without_values_has_no_row_count() throws Exception {
    assertThat(rowsOf(Backup.authenticate(write(), KEK))).doesNotContainKey(ApplicationRows.COUNT);
  }

  @Test
  void the_ring_keeps_its_keys_and_its_history() throws Exception {
    Backup backup = Backup.authenticate(write(), KEK);

    assertThat(backup.ring().keys()).map(RingKey::id).map(DekId::value).containsExactly(1L, 2L, 3L);
    assertThat(backup.ring().activeStorage()).isEqualTo(storage.binding().id());
    assertThat(backup.ring().kekHistory()).isEqualTo(HISTORY);
    assertThat(backup.neededKeks(new KekReplacement(OTHER_KEK, KEK))).containsExactly(KEK);
  }

  @Test
  void a_ring_without_a_history_needs_each_kek_that_wraps_one_of_its_keys() throws Exception {
    Kek both = new KekReplacement(OTHER_KEK, KEK);
    stored.put(KeyRingCodec.KEY, ring(KEK, Optional.empty()));
    assertThat(Backup.authenticate(write(), both).neededKeks(both)).containsExactly(KEK);

    stored.put(KeyRingCodec.KEY, ring(OTHER_KEK, Optional.empty()));
    Backup mixed = Backup.authenticate(write(), both);

    assertThat(mixed.neededKeks(both)).containsExactly(OTHER_KEK, KEK);
    assertThat(mixed.ring().currentKek()).isEqualTo(idOf(KEK));
  }

  @Test
  void a_wrong_kek_is_refused_and_the_right_one_is_named_if_the_header_has_it() {
    assertThatThrownBy(() -> Backup.authenticate(write(/* namesKek= */ true), OTHER_KEK))
        .hasMessageContainingAll("KEK_MISMATCH", "needs KEK " + KEK.id());
    assertThatThrownBy(() -> Backup.authenticate(write(/* namesKek= */ false), OTHER_KEK))
        .hasMessageContainingAll("KEK_MISMATCH", "needs another KEK");
  }

  @Test
  void an_unknown_table_is_refused() {
    stored.put(Bytes.utf8("!secret|password"), Bytes.utf8("row"));

    assertThatThrownBy(() -> Backup.authenticate(write(), KEK))
        .hasMessageStartingWith("TABLE_UNKNOWN");
  }

  @Test
  void an_older_cluster_version_is_refused() {
    stored.put(State.CLUSTER_VERSION, new ByteWriter().u16(5).toBytes());

    assertThatThrownBy(() -> Backup.authenticate(write(), KEK))
        .hasMessageStartingWith("CLUSTER_TOO_OLD");
  }

  @Test
  void a_value_that_was_moved_to_another_row_does_not_decrypt() throws Exception {
    stored.put(Bytes.utf8("!sealed:card|b"), seal(Bytes.utf8("!sealed:card|a"), "moved", storage));
    Backup backup = Backup.authenticate(write(), KEK);

    assertThatThrownBy(() -> rowsOf(backup))
        .hasMessageContainingAll("SNAPSHOT_MALFORMED", "A value of table card");
  }

  private static Map<Bytes, Bytes> rowsOf(Backup backup) {
    Map<Bytes, Bytes> rows = new TreeMap<>();
    backup.forEachRow(rows::put);
    return rows;
  }

  private static Map.Entry<Bytes, Bytes> applicationRow(String tableAndKey, String value) {
    return entry(
        Bytes.utf8("!table:" + tableAndKey), ApplicationRows.encode(REVISION, Bytes.utf8(value)));
  }

  private static KekId idOf(Kek kek) {
    return KekId.parse(kek.id());
  }

  // The formats of Pawl 5.1.

  private void putValue(String tableAndKey, String value, Key key) {
    Bytes rowKey = Bytes.utf8("!sealed:" + tableAndKey);
    stored.put(rowKey, seal(rowKey, value, key));
  }

  private static Bytes seal(Bytes rowKey, String value, Key key) {
    NonceSequence nonces =
        new Receipts(CLUSTER)
            .redeem(KeyFixtures.registration(key.binding().id(), 0), /* revision= */ 1);
    try (Keystore keys = new Keystore(CLUSTER)) {
      keys.add(key.binding(), key.secret());
      Sealer sealer = new Sealer(keys, nonces, ENTROPY);
      return Bytes.wrap(sealer.seal(Bytes.utf8(value).toArray(), rowKey.toArray()));
    }
  }

  /// Returns a key ring. `KEK` wraps all keys but the active storage key.
  private Bytes ring(Kek storageKek, Optional<KekHistory> history) {
    ByteWriter out = new ByteWriter().u8(history.isPresent() ? 2 : 1);
    out.u32(storage.binding().id().value()).u32(raft.binding().id().value()).u32(3);
    writeKey(out, inherited, KEK);
    writeKey(out, storage, storageKek);
    writeKey(out, raft, KEK);
    history.ifPresent(it -> {
      it.current().writeTo(out).u8(it.unreleasedCount()).u8(it.former().size());
      it.former().forEach(former -> former.writeTo(out));
    });
    return out.toBytes();
  }

  private static void writeKey(ByteWriter out, Key key, Kek kek) {
    KeyBinding binding = key.binding();
    Optional<ClusterId> origin = Optional.of(binding.cluster()).filter(it -> !it.equals(CLUSTER));
    out.u32(binding.id().value()).u8(binding.purpose().code()).flag(true).u64(1).u64(1);
    out.optional(origin, it -> it.writeTo(out)).blob(kek.wrap(binding, key.secret()).bytes());
  }

  private Path write() throws IOException, GeneralSecurityException {
    return write(/* namesKek= */ true);
  }

  private Path write(boolean namesKek) throws IOException, GeneralSecurityException {
    byte[] header = header(namesKek).toArray();
    byte[] key = raft.secret().toArray(SecretAccess.granted());
    var aead = new AesGcmHkdfStreaming(key, "HmacSha256", key.length, 64 << 10, 0);
    Path file = directory.resolve("backup");
    try (OutputStream out = Files.newOutputStream(file)) {
      out.write(header);
      try (var plaintext = new DataOutputStream(aead.newEncryptingStream(out, header))) {
        stored.forEach((rowKey, row) -> RowStream.write(plaintext, rowKey, row));
        RowStream.writeEnd(plaintext);
      }
    }
    return file;
  }

  private Bytes header(boolean namesKek) {
    ByteWriter out = new ByteWriter().bytes(Bytes.utf8("PAWLSNP1")).u8(namesKek ? 3 : 2);
    CLUSTER.writeTo(out).u32(raft.binding().id().value());
    out.blob(KEK.wrap(raft.binding(), raft.secret()).bytes());
    return (namesKek ? idOf(KEK).writeTo(out) : out).toBytes();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.vault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.NodeName;
import io.pawl.ports.Kek;
import io.pawl.ports.KekReplacement;
import io.pawl.ports.contract.InMemoryKek;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class VaultTest {
  private static final NodeName NAME = new NodeName("billing");
  private static final byte[] TEXT = "text".getBytes(StandardCharsets.UTF_8);
  private static final byte[] CONTEXT = "context".getBytes(StandardCharsets.UTF_8);

  private final Kek kek = new InMemoryKek(1);
  private final TestCluster cluster = new TestCluster(kek);

  @TempDir private Path folder;

  private Vault vault(Kek with) {
    return new Vault(cluster, NAME, with, Purpose.STORAGE, Optional.of(folder.resolve("keys")));
  }

  private static Envelope envelope(byte[] bytes) {
    return Envelope.decode(Bytes.copyOf(bytes)).orElseThrow();
  }

  private static void assertFault(Sentinel sentinel, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            Fault.class, fault -> assertThat(fault.sentinel()).isEqualTo(sentinel));
  }

  private static void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      LockSupport.parkNanos(1_000_000);
    }
  }

  @Test
  void a_value_opens_in_every_process_and_with_its_context_only() {
    try (Vault one = vault(kek);
        Vault another = vault(kek)) {
      byte[] envelope = one.seal(TEXT, CONTEXT);

      assertThat(another.open(envelope, CONTEXT)).isEqualTo(TEXT);
      assertFault(Sentinel.INTEGRITY, () -> another.open(envelope, TEXT));
      assertFault(Sentinel.ENVELOPE_SHORT, () -> another.open(TEXT, CONTEXT));
    }
  }

  @Test
  void while_the_cluster_is_away_values_open_and_a_session_goes_on() {
    try (Vault before = vault(kek)) {
      byte[] envelope = before.seal(TEXT, CONTEXT);
      cluster.setAway(true);

      assertThat(before.seal(TEXT, CONTEXT)).isNotEqualTo(envelope);
      try (Vault restarted = vault(kek)) {
        assertThat(restarted.open(envelope, CONTEXT)).isEqualTo(TEXT);
        assertFault(Sentinel.NO_LEADER, () -> restarted.seal(TEXT, CONTEXT));
        cluster.setAway(false);
        assertThat(restarted.open(restarted.seal(TEXT, CONTEXT), CONTEXT)).isEqualTo(TEXT);
      }
    }
  }

  @Test
  void after_a_rotation_values_are_sealed_under_the_new_key() {
    try (Vault vault = vault(kek);
        Vault reader = vault(kek)) {
      byte[] old = vault.seal(TEXT, CONTEXT);
      cluster.rotate(Purpose.STORAGE);
      DekId active = cluster.tables().keys().activeStorageKey().orElseThrow();
      vault.renewAfter(0);
      await(() -> envelope(vault.seal(TEXT, CONTEXT)).dek().equals(active));

      assertThat(reader.open(vault.seal(TEXT, CONTEXT), CONTEXT)).isEqualTo(TEXT);
      assertThat(reader.open(old, CONTEXT)).isEqualTo(TEXT);
    }
  }

  @Test
  void a_replaced_kek_needs_no_new_file() {
    Kek next = new InMemoryKek(2);
    byte[] envelope;
    try (Vault vault = vault(kek)) {
      envelope = vault.seal(TEXT, CONTEXT);
    }
    try (Vault both = vault(new KekReplacement(next, new InMemoryKek(1)))) {
      assertThat(both.open(envelope, CONTEXT)).isEqualTo(TEXT);
    }
    cluster.replaceKek(next);
    try (Vault vault = vault(next)) {
      assertThat(vault.open(envelope, CONTEXT)).isEqualTo(TEXT);
    }
    try (Vault old = vault(kek)) {
      assertFault(Sentinel.KEK_MISMATCH, () -> old.open(envelope, CONTEXT));
    }
  }

  @Test
  void a_damaged_file_is_replaced_and_one_of_another_cluster_is_refused() throws IOException {
    Path file = folder.resolve("keys");
    vault(kek).close();
    byte[] keys = Files.readAllBytes(file);
    for (int changed : new int[] {0, keys.length / 2, keys.length - 1}) {
      byte[] damaged = keys.clone();
      damaged[changed] ^= 1;
      Files.write(file, damaged);
      vault(kek).close();
      assertThat(Files.readAllBytes(file)).isEqualTo(keys);
    }
    new WrappedKeys(new ClusterId(1, 1), cluster.keys().ring()).write(file);
    try (Vault vault = vault(kek)) {
      assertFault(Sentinel.STATE_MISMATCH, () -> vault.seal(TEXT, CONTEXT));
    }
  }

  @Test
  void a_writer_whose_slot_is_taken_uses_its_next_name() {
    NodeName other = NoncesProperties.anotherWithTheSlotOf(NAME);
    new Vault(cluster, other, kek, Purpose.STORAGE, Optional.empty()).seal(TEXT, CONTEXT);
    try (Vault vault = vault(kek)) {
      assertThat(envelope(vault.seal(TEXT, CONTEXT)).nonce().slot())
          .isEqualTo(NodeId.of(NAME.afterCollisions(1)).slot());
    }
  }

  @Test
  void a_closed_vault_neither_seals_nor_opens() {
    Vault vault = vault(kek);
    byte[] envelope = vault.seal(TEXT, CONTEXT);
    vault.close();

    assertThatIllegalStateException().isThrownBy(() -> vault.seal(TEXT, CONTEXT));
    assertThatIllegalStateException().isThrownBy(() -> vault.open(envelope, CONTEXT));
  }

  @Test
  void threads_without_a_session_share_one() {
    try (Vault vault = vault(kek)) {
      Auditor auditor = new Auditor();
      assertThat(
              IntStream.range(0, 64)
                  .parallel()
                  .mapToObj(n -> auditor.see(vault.seal(TEXT, CONTEXT)).nonce().epoch())
                  .distinct())
          .hasSize(1);
    }
  }
}

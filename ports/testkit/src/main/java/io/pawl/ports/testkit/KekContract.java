// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.visibility.Api;
import io.pawl.domain.visibility.Audience;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.kek.Kek;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The contract tests for [Kek]. The test class of each KEK provider implements this interface.
/// `docs/reference/kek-contract.md` explains the rules.
@Api(Audience.TESTS)
public interface KekContract {

  /// Opens the KEK under test. Every call must return a new handle to the same key.
  Kek open();

  /// Opens a different KEK from the same provider.
  Kek openAnother();

  @Test
  default void unwrap_returns_the_original_key() {
    try (Kek kek = open();
        Kek reopened = open()) {
      for (KeyBinding binding : KekFixtures.boundaryBindings()) {
        for (byte value : new byte[] {0, 1, Byte.MAX_VALUE, Byte.MIN_VALUE, -1}) {
          try (SecretBytes dek = KekFixtures.dek(value);
              SecretBytes unwrapped =
                  reopened.unwrap(binding, kek.wrap(binding, dek)).orElseThrow()) {
            assertThat(unwrapped.isSameAs(dek)).as("%s", binding).isTrue();
          }
        }
      }
    }
  }

  @Test
  default void unwrap_rejects_a_different_binding() {
    WrappedDek wrapped = wrappedSample();
    try (Kek kek = open()) {
      for (KeyBinding other : KekFixtures.otherBindings()) {
        assertThat(kek.unwrap(other, wrapped)).as("%s", other).isEmpty();
      }
    }
  }

  @Test
  default void unwrap_rejects_a_tampered_key() {
    byte[] wrapped = wrappedSample().bytes().toArray();
    try (Kek kek = open()) {
      for (int bit = 0; bit < 8 * wrapped.length; bit++) {
        byte[] tampered = wrapped.clone();
        tampered[bit / 8] ^= (byte) (1 << bit % 8);
        assertThat(canUnwrap(kek, tampered)).as("bit %s", bit).isFalse();
      }
      int actual = wrapped.length;
      // 12 and 28 are the lengths of a GCM nonce, without and with its tag.
      int[] lengths = {0, 1, 11, 12, 28, actual - 4, actual - 1, actual + 1, WrappedDek.MAX_LENGTH};
      for (int length : lengths) {
        assertThat(canUnwrap(kek, Arrays.copyOf(wrapped, length)))
            .as("length %s", length)
            .isFalse();
      }
    }
  }

  @Test
  default void unwrap_rejects_a_key_wrapped_by_another_kek() {
    try (Kek kek = openAnother()) {
      assertThat(canUnwrap(kek, wrappedSample().bytes().toArray())).isFalse();
    }
  }

  /// With the same key and binding, a repeated nonce would repeat the result.
  @Test
  default void wrap_never_reuses_a_nonce() {
    Set<Bytes> results = new HashSet<>();
    for (int round = 0; round < 2; round++) {
      try (Kek kek = open();
          SecretBytes dek = KekFixtures.dek()) {
        for (int n = 0; n < 100; n++) {
          results.add(kek.wrap(KekFixtures.BINDING, dek).bytes());
        }
      }
    }
    assertThat(results).hasSize(200);
  }

  @Test
  default void the_id_is_stable_and_differs_between_keks() {
    try (Kek kek = open();
        Kek reopened = open();
        Kek another = openAnother()) {
      assertThat(kek.id()).matches("[0-9a-f]{8}").isEqualTo(reopened.id());
      assertThat(another.id()).isNotEqualTo(kek.id());
    }
  }

  @Test
  default void a_closed_kek_rejects_further_use() {
    WrappedDek wrapped = wrappedSample();
    Kek kek = open();
    kek.close();
    kek.close();

    assertThatIllegalStateException()
        .isThrownBy(() -> kek.wrap(KekFixtures.BINDING, KekFixtures.dek()));
    assertThatIllegalStateException().isThrownBy(() -> kek.unwrap(KekFixtures.BINDING, wrapped));
    assertThatIllegalStateException().isThrownBy(() -> canUnwrap(kek, new byte[0]));
    assertThatIllegalStateException().isThrownBy(kek::id);
  }

  @Test
  default void string_representations_contain_no_key_material() {
    try (Kek kek = open();
        SecretBytes dek = KekFixtures.dek()) {
      WrappedDek wrapped = kek.wrap(KekFixtures.BINDING, dek);
      String printed = List.of(kek, kek.kind(), kek.id(), wrapped).toString();

      assertThat(KekFixtures.encodings(dek)).noneMatch(printed::contains);
    }
  }

  @Test
  default void keys_held_by_the_caller_are_never_modified() {
    WrappedDek wrapped = wrappedSample();
    Kek kek = open();
    try (SecretBytes dek = KekFixtures.dek();
        SecretBytes kept = kek.unwrap(KekFixtures.BINDING, wrapped).orElseThrow()) {
      List<SecretBytes> secrets = List.of(dek, kept);
      List<List<String>> before = secrets.stream().map(KekFixtures::encodings).toList();

      assertThat(kek.canUnwrap(KekFixtures.BINDING, wrapped)).isTrue();
      kek.wrap(KekFixtures.BINDING, dek);
      kek.close();

      assertThat(secrets.stream().map(KekFixtures::encodings).toList()).isEqualTo(before);
    }
  }

  /// Each thread uses a different DEK, so a buffer shared between threads yields a wrong result.
  @Test
  default void a_kek_is_thread_safe() {
    try (Kek kek = open()) {
      List<Runnable> tasks =
          IntStream.range(0, 4).mapToObj(n -> repeatedRoundTrip(kek, (byte) n)).toList();
      Executor newThread = task -> new Thread(task).start();
      var running = tasks.stream().map(task -> CompletableFuture.runAsync(task, newThread));
      Deadline.join(CompletableFuture.allOf(running.toArray(CompletableFuture[]::new)));
    }
  }

  /// Makes one round trip, and returns a task that expects the same result from many more.
  private static Runnable repeatedRoundTrip(Kek kek, byte value) {
    List<String> alone = roundTrip(kek, value);
    return () -> {
      for (int n = 0; n < 50; n++) {
        assertThat(roundTrip(kek, value)).isEqualTo(alone);
      }
    };
  }

  private static List<String> roundTrip(Kek kek, byte value) {
    try (SecretBytes dek = KekFixtures.dek(value);
        SecretBytes unwrapped =
            kek.unwrap(KekFixtures.BINDING, kek.wrap(KekFixtures.BINDING, dek)).orElseThrow()) {
      return KekFixtures.encodings(unwrapped);
    }
  }

  private WrappedDek wrappedSample() {
    try (Kek kek = open();
        SecretBytes dek = KekFixtures.dek()) {
      return kek.wrap(KekFixtures.BINDING, dek);
    }
  }

  private static boolean canUnwrap(Kek kek, byte[] wrapped) {
    return kek.canUnwrap(KekFixtures.BINDING, new WrappedDek(Bytes.copyOf(wrapped)));
  }
}

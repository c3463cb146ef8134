// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.sealed;

import static io.pawl.adapters.ratis.sealed.Faults.assertFault;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.seal.KeyBinding;
import io.pawl.domain.seal.KeyWrap;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Kek;
import io.pawl.ports.testkit.Deadline;
import io.pawl.ports.testkit.InMemoryKek;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class KekCipherTest {
  private static final byte[] PLAINTEXT = "unmistakable".getBytes(UTF_8);
  private static final byte[] CONTEXT = {1, 2, 3};
  private static final int HEADER_LENGTH = Short.BYTES + KeyWrap.LENGTH;

  private final TestKek kek = new TestKek(1);
  private final KekCipher cipher = new KekCipher(kek);

  @Test
  void another_process_decrypts_with_nothing_but_the_kek() {
    byte[] ciphertext = cipher.seal(PLAINTEXT, CONTEXT);

    assertThat(new KekCipher(new TestKek(1)).open(ciphertext, CONTEXT)).isEqualTo(PLAINTEXT);
    assertThat(ciphertext.length - PLAINTEXT.length).isEqualTo(cipher.overhead()).isEqualTo(108);
  }

  @Test
  void each_process_has_its_own_key_and_repeats_no_nonce_under_it() {
    byte[] own = cipher.seal(PLAINTEXT, CONTEXT);
    byte[] underOwnKey = new KekCipher(kek).seal(PLAINTEXT, CONTEXT);
    System.arraycopy(own, 0, underOwnKey, 0, HEADER_LENGTH);

    assertFault(() -> cipher.open(underOwnKey, CONTEXT), Sentinel.INTEGRITY);
    assertThat(
            IntStream.range(0, 3_000)
                .parallel()
                .mapToObj(i -> Bytes.wrap(cipher.seal(PLAINTEXT, CONTEXT)).suffix(HEADER_LENGTH))
                .map(envelope -> Envelope.decode(envelope).orElseThrow().nonce())
                .distinct()
                .count())
        .isEqualTo(3_000);
  }

  @Test
  void every_modification_and_truncation_is_rejected() {
    byte[] ciphertext = cipher.seal(PLAINTEXT, CONTEXT);
    for (int i = 0; i < ciphertext.length; i++) {
      byte[] modified = ciphertext.clone();
      modified[i] ^= 1;
      // A modified wrapped key looks like one that another KEK has wrapped.
      assertRejected(modified, i < HEADER_LENGTH);
      assertRejected(Arrays.copyOf(ciphertext, i), false);
    }
    assertFault(() -> cipher.open(ciphertext, new byte[0]), Sentinel.INTEGRITY);
  }

  private void assertRejected(byte[] ciphertext, boolean mayBlameKek) {
    Fault fault = catchThrowableOfType(Fault.class, () -> cipher.open(ciphertext, CONTEXT));

    assertThat(fault)
        .matches(
            f ->
                SealedEntry.isAltered(f) || (mayBlameKek && f.sentinel() == Sentinel.KEK_MISMATCH));
  }

  @Test
  void a_kek_outage_affects_only_keys_that_have_not_been_seen() {
    byte[] seen = new KekCipher(kek).seal(PLAINTEXT, CONTEXT);
    byte[] unseen = new KekCipher(kek).seal(PLAINTEXT, CONTEXT);
    assertThat(cipher.open(seen, CONTEXT)).isEqualTo(PLAINTEXT);
    kek.isAvailable = false;

    assertThat(cipher.open(cipher.seal(PLAINTEXT, CONTEXT), CONTEXT)).isEqualTo(PLAINTEXT);
    assertThat(cipher.open(seen, CONTEXT)).isEqualTo(PLAINTEXT);
    assertFault(() -> cipher.open(unseen, CONTEXT), Sentinel.KEK_UNAVAILABLE);
    assertFault(() -> new KekCipher(kek), Sentinel.KEK_UNAVAILABLE);

    kek.isAvailable = true;
    assertThat(cipher.open(unseen, CONTEXT)).isEqualTo(PLAINTEXT);
  }

  @Test
  void encryption_does_not_wait_for_a_call_to_the_kek() {
    byte[] unseen = cipher.seal(PLAINTEXT, CONTEXT);
    Semaphore responses = new Semaphore(1);
    KekCipher waiting =
        new KekCipher(
            new InMemoryKek(1) {
              @Override
              public Optional<SecretBytes> unwrap(KeyBinding binding, WrappedDek wrapped) {
                responses.acquireUninterruptibly();
                return super.unwrap(binding, wrapped);
              }
            });
    CompletableFuture<byte[]> opened =
        CompletableFuture.supplyAsync(() -> waiting.open(unseen, CONTEXT));
    Deadline.await(responses::hasQueuedThreads);

    assertThat(cipher.open(waiting.seal(PLAINTEXT, CONTEXT), CONTEXT)).isEqualTo(PLAINTEXT);

    responses.release();
    assertThat(opened.join()).isEqualTo(PLAINTEXT);
  }

  @Test
  void the_least_recently_used_key_is_evicted_and_unwrapped_again() {
    List<byte[]> entries =
        Stream.generate(() -> new KekCipher(kek).seal(PLAINTEXT, CONTEXT))
            .limit(KekCipher.MAX_CACHED_KEYS + 1)
            .toList();
    entries.forEach(entry -> cipher.open(entry, CONTEXT));
    kek.calls.set(0);

    entries.subList(1, entries.size()).forEach(entry -> cipher.open(entry, CONTEXT));
    assertThat(kek.calls).hasValue(0);
    assertThat(cipher.open(entries.get(0), CONTEXT)).isEqualTo(PLAINTEXT);
    assertThat(kek.calls).hasValue(1);
  }

  @Test
  void a_kek_that_can_only_wrap_is_refused_before_anything_is_encrypted() {
    Kek wrapOnly =
        new InMemoryKek(1) {
          @Override
          public Optional<SecretBytes> unwrap(KeyBinding binding, WrappedDek wrapped) {
            return Optional.empty();
          }
        };

    assertFault(() -> new KekCipher(wrapOnly), Sentinel.KEK_MISMATCH);
  }

  @Test
  void a_closed_cipher_encrypts_nothing() {
    cipher.close();

    assertThatIllegalStateException().isThrownBy(() -> cipher.seal(PLAINTEXT, CONTEXT));
  }
}

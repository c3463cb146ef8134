// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static io.pawl.domain.seal.SealFixtures.CLUSTER;
import static io.pawl.domain.seal.SealFixtures.DEK;
import static io.pawl.domain.seal.SealFixtures.decode;
import static io.pawl.domain.seal.SealFixtures.secret;
import static io.pawl.domain.seal.SealFixtures.sequence;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SealingTest {
  private static final byte[] PLAINTEXT = "longer than one block".getBytes(StandardCharsets.UTF_8);
  private static final byte[] CONTEXT = {1, 2, 3};

  private final Keystore keys = SealFixtures.keystore(CLUSTER, DEK, secret(1));
  private final Sealer sealer = new Sealer(keys, sequence(), SealFixtures.RANDOM);
  private final Opener opener = new Opener(keys);
  private final ExecutorService executor = Executors.newFixedThreadPool(4);

  @AfterEach
  void shut_down_the_executor() {
    executor.shutdownNow();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 5000})
  void envelopes_of_various_lengths_round_trip_in_any_order(int contextLength) {
    byte[] context = new byte[contextLength];
    List<byte[]> envelopes = new ArrayList<>();
    for (int length : new int[] {0, 1, 15, 16, 33, 1100, 9000}) {
      envelopes.add(sealer.seal(new byte[length], context));
    }
    Collections.reverse(envelopes);

    for (byte[] envelope : envelopes) {
      byte[] plaintext = new byte[envelope.length - Envelope.OVERHEAD];
      assertThat(opener.open(Bytes.wrap(envelope), context)).isEqualTo(plaintext);
    }
    assertThat(envelopes.stream().map(envelope -> decode(envelope).nonce().counter()))
        .containsExactly(7L, 6L, 5L, 4L, 3L, 2L, 1L);
  }

  @Test
  void any_modification_of_the_envelope_or_context_is_detected() {
    byte[] envelope = sealer.seal(PLAINTEXT, CONTEXT);

    for (int i = 0; i < envelope.length; i++) {
      errorOf(withBitFlipped(envelope, i), CONTEXT);
      errorOf(Arrays.copyOf(envelope, i), CONTEXT);
    }
    for (int i = 0; i < CONTEXT.length; i++) {
      assertThat(errorOf(envelope, withBitFlipped(CONTEXT, i))).isEqualTo(CoreError.INTEGRITY);
      assertThat(errorOf(envelope, Arrays.copyOf(CONTEXT, i))).isEqualTo(CoreError.INTEGRITY);
    }
    assertThat(errorOf(Arrays.copyOf(envelope, 99), CONTEXT)).isEqualTo(CoreError.INTEGRITY);
    assertThat(errorOf(envelope, Arrays.copyOf(CONTEXT, 4))).isEqualTo(CoreError.INTEGRITY);
  }

  private static byte[] withBitFlipped(byte[] bytes, int index) {
    byte[] withBitFlipped = bytes.clone();
    withBitFlipped[index] ^= 1;
    return withBitFlipped;
  }

  @Test
  void a_malformed_envelope_is_reported_with_its_first_error() {
    byte[] envelope = new byte[Envelope.OVERHEAD];
    assertFirstError(new byte[0], CoreError.ENVELOPE_MALFORMED);
    assertFirstError(Arrays.copyOf(envelope, 45), CoreError.ENVELOPE_MALFORMED);
    envelope[0] = 1;
    assertFirstError(envelope, CoreError.ENVELOPE_MALFORMED);
    envelope[0] = 2;
    envelope[1] = 1;
    assertFirstError(envelope, CoreError.ENVELOPE_MALFORMED);
    envelope[1] = 0;
    assertFirstError(envelope, CoreError.KEY_UNKNOWN);
    envelope[5] = 7;
    assertThat(errorOf(envelope, CONTEXT)).isEqualTo(CoreError.INTEGRITY);
    assertThat(Envelope.key(Bytes.copyOf(envelope))).isEqualTo(new Decoded.Value<>(DEK));
    assertThat(decode(envelope).bytes()).isEqualTo(Bytes.copyOf(envelope));
  }

  /// Asserts that decrypting, decoding and reading the key id all report the same error.
  private void assertFirstError(byte[] envelope, Sentinel fault) {
    Bytes bytes = Bytes.copyOf(envelope);

    assertThat(errorOf(envelope, CONTEXT)).isEqualTo(fault);
    assertThat(((Decoded.Malformed<Envelope>) Envelope.decode(bytes)).sentinel()).isEqualTo(fault);
    assertThat(((Decoded.Malformed<DekId>) Envelope.key(bytes)).sentinel()).isEqualTo(fault);
  }

  @Test
  void an_envelope_is_bound_to_its_cluster_and_key_purpose() {
    byte[] envelope = sealer.seal(PLAINTEXT, CONTEXT);
    Keystore otherCluster = SealFixtures.keystore(new ClusterId(1, 3), DEK, secret(1));
    Keystore other = new Keystore(CLUSTER);
    other.add(new KeyBinding(CLUSTER, DEK, Purpose.RAFT), secret(1));

    for (Keystore wrong : List.of(otherCluster, other)) {
      assertThat(errorOf(() -> new Opener(wrong).open(Bytes.wrap(envelope), CONTEXT)))
          .isEqualTo(CoreError.INTEGRITY);
    }
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Sealer(otherCluster, sequence(), SealFixtures.RANDOM));
  }

  /// The two clusters have different keys with the same id.
  @Test
  void a_thread_can_alternate_between_sessions() {
    ClusterId otherCluster = new ClusterId(1, 3);
    Keystore otherKeys = SealFixtures.keystore(otherCluster, DEK, secret(9));
    Sealer other =
        new Sealer(
            otherKeys, SealFixtures.sequenceAt(otherCluster, DEK, nonce(5)), SealFixtures.RANDOM);

    for (int round = 0; round < 3; round++) {
      byte[] ours = sealer.seal(PLAINTEXT, CONTEXT);
      byte[] theirs = other.seal(PLAINTEXT, CONTEXT);

      assertThat(decode(ours).nonce()).isEqualTo(nonce(1 + round));
      assertThat(decode(theirs).nonce()).isEqualTo(nonce(5 + round));
      assertThat(opener.open(Bytes.wrap(ours), CONTEXT)).isEqualTo(PLAINTEXT);
      assertThat(new Opener(otherKeys).open(Bytes.wrap(theirs), CONTEXT)).isEqualTo(PLAINTEXT);
      assertThat(errorOf(theirs, CONTEXT)).isEqualTo(CoreError.INTEGRITY);
    }
  }

  @Test
  void concurrent_threads_never_use_the_same_nonce() throws Exception {
    Callable<List<Nonce>> sealing =
        () ->
            Stream.generate(() -> decode(sealer.seal(PLAINTEXT, CONTEXT)).nonce())
                .limit(5000)
                .toList();
    List<Nonce> used = new ArrayList<>();
    for (Future<List<Nonce>> nonces : executor.invokeAll(Collections.nCopies(4, sealing))) {
      used.addAll(nonces.get());
    }
    assertThat(used).hasSize(20_000).doesNotHaveDuplicates();
  }

  @Test
  void sealing_keeps_failing_once_the_nonces_are_exhausted() {
    Sealer last =
        new Sealer(keys, SealFixtures.sequenceAt(CLUSTER, DEK, nonce(-1)), SealFixtures.RANDOM);

    assertThat(decode(last.seal(PLAINTEXT, CONTEXT)).nonce()).isEqualTo(nonce(-1));
    for (int i = 0; i < 3; i++) {
      assertThat(errorOf(() -> last.seal(PLAINTEXT, CONTEXT)))
          .isEqualTo(CoreError.WRITE_COUNT_EXHAUSTED);
    }
  }

  private static Nonce nonce(long count) {
    return new Nonce(new NodeSlot(0xabcd), new LocalEpoch(7), count);
  }

  private Sentinel errorOf(byte[] envelope, byte[] context) {
    return errorOf(() -> opener.open(Bytes.wrap(envelope), context));
  }

  private static Sentinel errorOf(ThrowingCallable call) {
    return catchThrowableOfType(Fault.class, call).sentinel();
  }
}

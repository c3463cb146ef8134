// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static io.pawl.domain.seal.Sessions.CLUSTER;
import static io.pawl.domain.seal.Sessions.DEK;
import static io.pawl.domain.seal.Sessions.secret;
import static io.pawl.domain.seal.Sessions.sequence;
import static io.pawl.domain.seal.Sessions.shown;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeSlot;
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
  private static final byte[] TEXT = "longer than one block".getBytes(StandardCharsets.UTF_8);
  private static final byte[] CONTEXT = {1, 2, 3};

  private final Keystore keys = Sessions.keystore(CLUSTER, DEK, secret(1));
  private final Sealer sealer = new Sealer(keys, sequence(), Sessions.SALTS);
  private final Opener opener = new Opener(keys);
  private final ExecutorService threads = Executors.newFixedThreadPool(4);

  @AfterEach
  void shut_down_the_executor() {
    threads.shutdownNow();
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
      byte[] text = new byte[envelope.length - Envelope.OVERHEAD];
      assertThat(opener.open(envelope, context)).isEqualTo(text);
    }
    assertThat(envelopes.stream().map(envelope -> shown(envelope).nonce().writeCount()))
        .containsExactly(7L, 6L, 5L, 4L, 3L, 2L, 1L);
  }

  @Test
  void any_modification_of_the_envelope_or_context_is_detected() {
    byte[] envelope = sealer.seal(TEXT, CONTEXT);

    for (int i = 0; i < envelope.length; i++) {
      refusalOf(changed(envelope, i), CONTEXT);
      refusalOf(Arrays.copyOf(envelope, i), CONTEXT);
    }
    for (int i = 0; i < CONTEXT.length; i++) {
      assertThat(refusalOf(envelope, changed(CONTEXT, i))).isEqualTo(Sentinel.INTEGRITY);
      assertThat(refusalOf(envelope, Arrays.copyOf(CONTEXT, i))).isEqualTo(Sentinel.INTEGRITY);
    }
    assertThat(refusalOf(Arrays.copyOf(envelope, 99), CONTEXT)).isEqualTo(Sentinel.INTEGRITY);
    assertThat(refusalOf(envelope, Arrays.copyOf(CONTEXT, 4))).isEqualTo(Sentinel.INTEGRITY);
  }

  private static byte[] changed(byte[] bytes, int at) {
    byte[] changed = bytes.clone();
    changed[at] ^= 1;
    return changed;
  }

  @Test
  void a_malformed_envelope_is_reported_with_its_first_error() {
    byte[] envelope = new byte[Envelope.OVERHEAD];
    assertFirstFault(new byte[0], Sentinel.ENVELOPE_SHORT);
    assertFirstFault(Arrays.copyOf(envelope, 45), Sentinel.ENVELOPE_SHORT);
    envelope[0] = 1;
    assertFirstFault(envelope, Sentinel.ENVELOPE_VERSION_UNKNOWN);
    envelope[0] = 2;
    envelope[1] = 1;
    assertFirstFault(envelope, Sentinel.ENVELOPE_FLAG_UNKNOWN);
    envelope[1] = 0;
    assertFirstFault(envelope, Sentinel.KEY_UNKNOWN);
    envelope[5] = 7;
    assertThat(refusalOf(envelope, CONTEXT)).isEqualTo(Sentinel.INTEGRITY);
    assertThat(Envelope.key(Bytes.copyOf(envelope))).isEqualTo(new Decoded.Value<>(DEK));
    assertThat(shown(envelope).bytes()).isEqualTo(Bytes.copyOf(envelope));
  }

  /** Asserts that decrypting, decoding and reading the key id all report the same error. */
  private void assertFirstFault(byte[] envelope, Sentinel fault) {
    Bytes bytes = Bytes.copyOf(envelope);

    assertThat(refusalOf(envelope, CONTEXT)).isEqualTo(fault);
    assertThat(((Decoded.Malformed<Envelope>) Envelope.decode(bytes)).sentinel()).isEqualTo(fault);
    assertThat(((Decoded.Malformed<DekId>) Envelope.key(bytes)).sentinel()).isEqualTo(fault);
  }

  @Test
  void an_envelope_is_bound_to_its_cluster_and_key_purpose() {
    byte[] envelope = sealer.seal(TEXT, CONTEXT);
    Keystore elsewhere = Sessions.keystore(new ClusterId(1, 3), DEK, secret(1));
    Keystore other = new Keystore(CLUSTER);
    other.add(new KeyBinding(CLUSTER, DEK, Purpose.RAFT), secret(1));

    for (Keystore wrong : List.of(elsewhere, other)) {
      assertThat(refusalOf(() -> new Opener(wrong).open(envelope, CONTEXT)))
          .isEqualTo(Sentinel.INTEGRITY);
    }
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Sealer(elsewhere, sequence(), Sessions.SALTS));
  }

  /** The two clusters have different keys with the same id. */
  @Test
  void a_thread_can_alternate_between_sessions() {
    ClusterId elsewhere = new ClusterId(1, 3);
    Keystore others = Sessions.keystore(elsewhere, DEK, secret(9));
    Sealer other =
        new Sealer(others, Sessions.sequenceAt(elsewhere, DEK, nonce(5)), Sessions.SALTS);

    for (int turn = 0; turn < 3; turn++) {
      byte[] here = sealer.seal(TEXT, CONTEXT);
      byte[] there = other.seal(TEXT, CONTEXT);

      assertThat(shown(here).nonce()).isEqualTo(nonce(1 + turn));
      assertThat(shown(there).nonce()).isEqualTo(nonce(5 + turn));
      assertThat(opener.open(here, CONTEXT)).isEqualTo(TEXT);
      assertThat(new Opener(others).open(there, CONTEXT)).isEqualTo(TEXT);
      assertThat(refusalOf(there, CONTEXT)).isEqualTo(Sentinel.INTEGRITY);
    }
  }

  @Test
  void concurrent_threads_never_use_the_same_nonce() throws Exception {
    Callable<List<Nonce>> sealing =
        () -> Stream.generate(() -> shown(sealer.seal(TEXT, CONTEXT)).nonce()).limit(5000).toList();
    List<Nonce> used = new ArrayList<>();
    for (Future<List<Nonce>> nonces : threads.invokeAll(Collections.nCopies(4, sealing))) {
      used.addAll(nonces.get());
    }
    assertThat(used).hasSize(20_000).doesNotHaveDuplicates();
  }

  @Test
  void sealing_keeps_failing_once_the_nonces_are_exhausted() {
    Sealer last = new Sealer(keys, Sessions.sequenceAt(CLUSTER, DEK, nonce(-1)), Sessions.SALTS);

    assertThat(shown(last.seal(TEXT, CONTEXT)).nonce()).isEqualTo(nonce(-1));
    for (int i = 0; i < 3; i++) {
      assertThat(refusalOf(() -> last.seal(TEXT, CONTEXT)))
          .isEqualTo(Sentinel.WRITE_COUNT_EXHAUSTED);
    }
  }

  private static Nonce nonce(long count) {
    return new Nonce(new NodeSlot(0xabcd), new LocalEpoch(7), count);
  }

  private Sentinel refusalOf(byte[] envelope, byte[] context) {
    return refusalOf(() -> opener.open(envelope, context));
  }

  private static Sentinel refusalOf(ThrowingCallable call) {
    return catchThrowableOfType(Fault.class, call).sentinel();
  }
}

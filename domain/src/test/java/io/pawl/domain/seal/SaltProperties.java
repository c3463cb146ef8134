// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static io.pawl.domain.seal.SealFixtures.CLUSTER;
import static io.pawl.domain.seal.SealFixtures.DEK;
import static io.pawl.domain.seal.SealFixtures.secret;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.domain.wire.Bytes;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;

/// Tests the salts of sealers that use the same nonces. Two sealers with the same seed also read
/// the same random bytes, as the copies of a resumed memory snapshot do.
class SaltProperties {
  private final Keystore keys = SealFixtures.keystore(CLUSTER, DEK, secret(1));

  @Property
  void clones_encrypt_different_plaintexts_with_different_keystreams(
      @ForAll long seed,
      @ForAll @Size(16) byte[] plaintext,
      @ForAll @Size(16) byte[] otherPlaintext,
      @ForAll byte[] context) {
    Assume.that(!Arrays.equals(plaintext, otherPlaintext));

    Envelope original = firstEnvelope(seed, plaintext, context);
    Envelope clone = firstEnvelope(seed, otherPlaintext, context);

    assertThat(clone.nonce()).isEqualTo(original.nonce());
    assertThat(keystream(clone, otherPlaintext)).isNotEqualTo(keystream(original, plaintext));
  }

  /// Two tags under one key and nonce would reveal GCM's authentication key.
  @Property
  void clones_use_different_salts_for_different_contexts(
      @ForAll long seed,
      @ForAll byte[] plaintext,
      @ForAll byte[] context,
      @ForAll byte[] otherContext) {
    Assume.that(!Arrays.equals(context, otherContext));

    assertThat(firstEnvelope(seed, plaintext, context).salt())
        .isNotEqualTo(firstEnvelope(seed, plaintext, otherContext).salt());
  }

  @Property
  void clones_use_different_salts_if_bytes_move_from_the_plaintext_to_the_context(
      @ForAll long seed, @ForAll @Size(min = 1) byte[] bytes) {
    assertThat(firstEnvelope(seed, bytes, new byte[0]).salt())
        .isNotEqualTo(firstEnvelope(seed, new byte[0], bytes).salt());
  }

  @Property
  void clones_encrypt_identical_messages_to_identical_envelopes(
      @ForAll long seed, @ForAll byte[] plaintext, @ForAll byte[] context) {
    assertThat(firstEnvelope(seed, plaintext, context))
        .isEqualTo(firstEnvelope(seed, plaintext, context));
  }

  /// Simulates a registry that has lost data and grants the same epoch twice.
  @Property
  void separate_writers_use_different_salts_even_for_identical_messages(
      @ForAll long seed, @ForAll byte[] plaintext, @ForAll byte[] context) {
    assertThat(firstEnvelope(seed, plaintext, context).salt())
        .isNotEqualTo(firstEnvelope(seed + 1, plaintext, context).salt());
  }

  /// Otherwise, an attacker who knows the seed could try every PIN against a stored salt.
  @Property
  void a_predictable_generator_does_not_let_an_attacker_without_the_key_confirm_a_guess(
      @ForAll long seed, @ForAll byte[] plaintext, @ForAll byte[] context) {
    Keystore otherKey = SealFixtures.keystore(CLUSTER, DEK, secret(2));
    Sealer attacker = new Sealer(otherKey, SealFixtures.sequence(), new Random(seed)::nextBytes);

    assertThat(firstEnvelope(attacker, plaintext, context).salt())
        .isNotEqualTo(firstEnvelope(seed, plaintext, context).salt());
  }

  @Property
  void a_salt_is_the_truncated_hmac_of_the_nonce_and_the_message(
      @ForAll long seed, @ForAll byte[] plaintext, @ForAll byte[] context)
      throws GeneralSecurityException {
    byte[] random = new byte[SecretBytes.LENGTH];
    new Random(seed).nextBytes(random);
    Bytes labeled = Bytes.utf8("pawl.salt.v1").concat(Bytes.wrap(random));
    Mac hmac = Mac.getInstance("HmacSHA256");
    hmac.init(new SecretKeySpec(labeled.toArray(), "HmacSHA256"));
    byte[] secret = hmac.doFinal(secret(1).toArray(SecretAccess.granted()));
    hmac.init(new SecretKeySpec(secret, "HmacSHA256"));
    Sealer sealer = sealer(seed);

    for (int message = 0; message < 2; message++) {
      Envelope envelope = SealFixtures.decode(sealer.seal(plaintext, context));

      hmac.update(envelope.nonce().bytes().toArray());
      hmac.update(ByteBuffer.allocate(Integer.BYTES).putInt(context.length).array());
      hmac.update(context);
      assertThat(envelope.salt().bytes())
          .isEqualTo(Bytes.wrap(hmac.doFinal(plaintext)).prefix(Salt.LENGTH));
    }
  }

  private Sealer sealer(long seed) {
    return new Sealer(keys, SealFixtures.sequence(), new Random(seed)::nextBytes);
  }

  private Envelope firstEnvelope(long seed, byte[] plaintext, byte[] context) {
    return firstEnvelope(sealer(seed), plaintext, context);
  }

  /// Uses a new thread, because a thread's JDK cipher rejects the key and nonce it used last.
  private static Envelope firstEnvelope(Sealer sealer, byte[] plaintext, byte[] context) {
    return CompletableFuture.supplyAsync(
            () -> SealFixtures.decode(sealer.seal(plaintext, context)),
            task -> new Thread(task).start())
        .join();
  }

  private static byte[] keystream(Envelope envelope, byte[] plaintext) {
    byte[] keystream = envelope.ciphertext().prefix(plaintext.length).toArray();
    for (int i = 0; i < keystream.length; i++) {
      keystream[i] ^= plaintext[i];
    }
    return keystream;
  }
}

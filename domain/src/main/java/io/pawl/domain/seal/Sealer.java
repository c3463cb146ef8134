// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.seal;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.DekId;
import io.pawl.domain.seal.Keystore.Dek;
import io.pawl.domain.writer.Incarnation;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.Registration;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts under one key, with nonces from a {@link NonceSequence}. Callers cannot choose a nonce.
 * Thread-safe.
 *
 * <p>The registry makes nonces unique, unless it has lost data or this process was cloned with its
 * memory. As a second line of defense, each message is encrypted under a key derived from a random
 * salt, which is replaced after one second or 1,024 nonces.
 */
public final class Sealer {
  static final long MAX_SALT_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);
  static final int MAX_NONCES_PER_SALT = 1024;

  private final Keystore keys;
  private final NonceSequence nonces;
  private final SaltSource salts;
  private volatile @Nullable DerivedKey last;

  /** A derived key with its salt, and the point at which it was first used. */
  private record DerivedKey(Salt salt, SecretKey key, long firstCount, long createdNanos) {
    boolean isValidFor(long count, long nanos) {
      return count - firstCount < MAX_NONCES_PER_SALT
          && nanos >= createdNanos
          && nanos - createdNanos < MAX_SALT_AGE_NANOS;
    }
  }

  /** Both arguments must belong to the same cluster. */
  public Sealer(Keystore keys, NonceSequence nonces, SaltSource salts) {
    checkArgument(
        keys.cluster().equals(nonces.cluster()),
        "The keys belong to cluster %s, but the nonces to cluster %s.",
        keys.cluster(),
        nonces.cluster());
    this.keys = keys;
    this.nonces = nonces;
    this.salts = salts;
  }

  public DekId key() {
    return nonces.dek();
  }

  /** How many nonces the counter behind this sealer has issued, as an unsigned number. */
  public long noncesIssued() {
    return nonces.issued();
  }

  /**
   * Generates a key, adds it to the keystore, and returns the only sealer that it will ever have.
   * Its nonces need no registration, because no other writer can hold a sequence for this key.
   *
   * @throws Fault {@code KEY_CONFLICT} if the keystore already has a key with this id
   */
  public static Sealer withNewKey(Keystore keys, KeyBinding binding, SaltSource random) {
    try (SecretBytes key = SecretBytes.filledBy(random::fill)) {
      keys.add(binding, key);
    }
    Registration onlyWriter =
        new Registration(binding.id(), new NodeId(1), new LocalEpoch(0), Incarnation.ABSENT);
    return new Sealer(
        keys, new NonceSequence(binding.cluster(), onlyWriter, NonceSequence.FIRST), random);
  }

  /**
   * Encrypts a plaintext and returns its envelope.
   *
   * @param context associated data, which is authenticated but not stored
   * @throws Fault {@code WRITE_COUNT_EXHAUSTED} if the epoch has no nonce left
   * @throws IllegalStateException if the keystore is closed
   */
  public byte[] seal(byte[] plaintext, byte[] context) {
    Dek dek = keys.get(nonces.dek());
    Nonce nonce = nonces.next();
    DerivedKey derivedKey = derivedKey(dek, nonce.counter());
    byte[] nonceBytes = nonce.bytes().toArray();
    byte[] envelope =
        ByteBuffer.allocate(Envelope.lengthOf(plaintext.length))
            .put(Envelope.header(nonces.dek()))
            .put(derivedKey.salt().bytes().toArray())
            .put(nonceBytes)
            .array();
    try {
      XaesGcm.gcm(
              Cipher.ENCRYPT_MODE,
              derivedKey.key(),
              nonceBytes,
              Envelope.associatedData(dek.binding(), context))
          .doFinal(plaintext, 0, plaintext.length, envelope, Envelope.HEADER_LENGTH);
      return envelope;
    } catch (GeneralSecurityException e) {
      throw XaesGcm.bug(e);
    }
  }

  /** Returns the current derived key, or a new one if its salt has expired. */
  private DerivedKey derivedKey(Dek dek, long count) {
    long now = salts.nanos();
    DerivedKey current = last;
    if (current != null && current.isValidFor(count, now)) {
      return current;
    }
    byte[] random = new byte[Salt.LENGTH];
    salts.fill(random);
    Salt salt = Salt.mixed(random, now);
    byte[] secret = dek.secret().toArray(SecretAccess.granted());
    DerivedKey fresh = new DerivedKey(salt, XaesGcm.derive(secret, salt), count, now);
    Arrays.fill(secret, (byte) 0);
    last = fresh;
    return fresh;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica.snapshot;

import static io.pawl.core.internal.replica.snapshot.FileCipher.CHUNK_BYTES;
import static io.pawl.core.internal.replica.snapshot.FileCipher.TAG_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.hash.Hashing;
import com.google.crypto.tink.DeterministicAead;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.store.Tampering;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

final class FileCipherProperties {
  private static final Bytes HEADER = Bytes.utf8("header");
  private static final int STORED_CHUNK = TAG_BYTES + CHUNK_BYTES;

  /// Three full chunks, and a short one.
  private static final int FILE_BYTES = 3 * CHUNK_BYTES + 100;

  private final SecretBytes key = SecretBytes.filledBy(TestStates.ENTROPY::fill);
  private final FileCipher cipher = FileCipher.of(key, HEADER);
  private final Bytes plaintext = randomBytes(FILE_BYTES);

  @Property
  void a_file_decrypts_to_its_plaintext(
      @ForAll @IntRange(max = 2) int chunks, @ForAll @IntRange(min = -1, max = 1) int extraBytes)
      throws IOException {
    Bytes content = plaintext.prefix(Math.max(0, chunks * CHUNK_BYTES + extraBytes));

    assertThat(decrypt(cipher, encrypt(cipher, content))).isEqualTo(content);
  }

  @Example
  void a_file_needs_its_own_key_and_header() throws IOException {
    Bytes file = encrypt(cipher, Bytes.utf8("rows"));

    assertRejected(FileCipher.of(SecretBytes.filledBy(TestStates.ENTROPY::fill), HEADER), file);
    assertRejected(FileCipher.of(key, Bytes.utf8("another header")), file);
  }

  /// Covers truncation, appended bytes, and chunks that are dropped, repeated or reordered.
  @Property
  void a_modified_file_is_rejected(@ForAll("tampered") Bytes tampered) {
    assertRejected(cipher, tampered);
  }

  @Provide
  Arbitrary<Bytes> tampered() throws IOException {
    Bytes file = encrypt(cipher, plaintext);
    Arbitrary<Integer> boundaries =
        Arbitraries.of(0, STORED_CHUNK, 2 * STORED_CHUNK, 3 * STORED_CHUNK, file.length());
    return Arbitraries.oneOf(
            Tampering.of(file, boundaries),
            Tampering.of(file),
            boundaries.map(file::prefix),
            Arbitraries.just(file.concat(Bytes.ofHex("00"))))
        .filter(tampered -> !tampered.equals(file));
  }

  @Property
  void chunks_of_two_files_with_the_same_header_cannot_be_spliced(
      @ForAll @IntRange(min = 1, max = 3) int chunks) throws IOException {
    Bytes one = encrypt(cipher, plaintext);
    Bytes other = encrypt(cipher, randomBytes(FILE_BYTES));
    int cut = chunks * STORED_CHUNK;

    assertRejected(cipher, one.prefix(cut).concat(other.suffix(cut)));
  }

  @Example
  void a_read_error_does_not_pass_for_tampering() throws IOException {
    Path file = Files.createTempFile("pawl-", ".snapshot");
    try {
      Files.write(file, encrypt(cipher, Bytes.wrap(new byte[Integer.BYTES])).toArray());
      RowStream.Decryption afterDiskFailure =
          ciphertext -> {
            ciphertext.close();
            return cipher.decrypt(ciphertext);
          };

      assertThatThrownBy(
              () -> new RowStream(file, 0, afterDiskFailure).read((name, row) -> {}, bytes -> {}))
          .hasMessageStartingWith("STORE_UNAVAILABLE");
    } finally {
      Files.delete(file);
    }
  }

  /// The cipher draws no randomness at all, so two files under one key and header are what two
  /// clones of a machine would write.
  @Property(tries = 30)
  void constant_randomness_repeats_no_keystream(
      @ForAll @IntRange(max = FILE_BYTES - 1) int changedByte) throws IOException {
    assertThat(repeatsKeystream(cipher, changedByte)).isFalse();
  }

  @Example
  void a_nonce_that_omits_the_plaintext_is_caught() throws IOException {
    assertThat(repeatsKeystream(new FileCipher(new NonceWithoutPlaintext(), HEADER), 0)).isTrue();
  }

  /// Whether two different chunks share a keystream, in two files that differ in one byte.
  private boolean repeatsKeystream(FileCipher tested, int changedByte) throws IOException {
    byte[] changed = plaintext.toArray();
    changed[changedByte] ^= 1;
    SetMultimap<Bytes, Bytes> chunksByKeystream = HashMultimap.create();
    for (Bytes content : List.of(plaintext, Bytes.wrap(changed))) {
      Bytes file = encrypt(tested, content);
      for (int chunk = 0; chunk <= FILE_BYTES / CHUNK_BYTES; chunk++) {
        Bytes plain = content.suffix(chunk * CHUNK_BYTES);
        Bytes encrypted = file.suffix(chunk * STORED_CHUNK + TAG_BYTES);
        chunksByKeystream.put(
            firstKeystreamBlock(plain, encrypted),
            plain.prefix(Math.min(plain.length(), CHUNK_BYTES)));
      }
    }
    return chunksByKeystream.size() > chunksByKeystream.keySet().size();
  }

  private static Bytes firstKeystreamBlock(Bytes plain, Bytes encrypted) {
    byte[] block = plain.prefix(TAG_BYTES).toArray();
    byte[] ciphertext = encrypted.prefix(TAG_BYTES).toArray();
    for (int i = 0; i < block.length; i++) {
      block[i] ^= ciphertext[i];
    }
    return Bytes.wrap(block);
  }

  /// AES-CTR with a nonce that depends only on the associated data.
  private static final class NonceWithoutPlaintext implements DeterministicAead {
    @Override
    public byte[] encryptDeterministically(byte[] plaintext, byte[] associatedData)
        throws GeneralSecurityException {
      byte[] nonce = Arrays.copyOf(Hashing.sha256().hashBytes(associatedData).asBytes(), TAG_BYTES);
      Cipher aes = Cipher.getInstance("AES/CTR/NoPadding");
      aes.init(
          Cipher.ENCRYPT_MODE, new SecretKeySpec(new byte[32], "AES"), new IvParameterSpec(nonce));
      return Bytes.wrap(nonce).concat(Bytes.wrap(aes.doFinal(plaintext))).toArray();
    }

    @Override
    public byte[] decryptDeterministically(byte[] ciphertext, byte[] associatedData) {
      throw new UnsupportedOperationException();
    }
  }

  private static Bytes encrypt(FileCipher cipher, Bytes plaintext) throws IOException {
    ByteArrayOutputStream ciphertext = new ByteArrayOutputStream();
    try (OutputStream out = cipher.encrypt(ciphertext)) {
      out.write(plaintext.toArray());
    }
    return Bytes.wrap(ciphertext.toByteArray());
  }

  private static Bytes decrypt(FileCipher cipher, Bytes ciphertext) throws IOException {
    return Bytes.wrap(
        cipher.decrypt(new ByteArrayInputStream(ciphertext.toArray())).readAllBytes());
  }

  private static void assertRejected(FileCipher cipher, Bytes ciphertext) {
    assertThatIOException().isThrownBy(() -> decrypt(cipher, ciphertext));
  }

  private static Bytes randomBytes(int length) {
    byte[] bytes = new byte[length];
    TestStates.ENTROPY.fill(bytes);
    return Bytes.wrap(bytes);
  }
}

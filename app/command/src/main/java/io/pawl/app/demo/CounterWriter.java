// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.MoreFiles;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.SystemEntropy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The demo's victim: it encrypts with plain AES-GCM, and keeps its last nonce in a file. That is
 * unsafe unless it {@linkplain #beginEpoch begins a registered epoch} whenever it starts.
 *
 * <p>Unlike Pawl's own {@code Sealer}, it uses no salt, so only the registry can protect it.
 */
record CounterWriter(NodeName name, SecretKey key, Path directory) {
  private static final int TAG_BITS = 128;

  /** What someone without the key sees of a message. The ciphertext excludes the tag. */
  record Message(Nonce nonce, Bytes ciphertext) {}

  /** Creates a writer with a new key, in a new directory. */
  static CounterWriter create(NodeName name, Path parent) throws IOException {
    byte[] key = new byte[32];
    new SystemEntropy().fill(key);
    Path directory = Files.createTempDirectory(parent, "writer-");
    CounterWriter writer = new CounterWriter(name, new SecretKeySpec(key, "AES"), directory);
    writer.beginEpoch(0);
    return writer;
  }

  int epoch() throws IOException {
    return lastNonce().epoch().value();
  }

  void beginEpoch(int epoch) throws IOException {
    save(new Nonce(NodeId.of(name).slot(), new LocalEpoch(epoch), 0));
  }

  Message encrypt(String text) throws IOException {
    Nonce last = lastNonce();
    Nonce nonce = new Nonce(last.slot(), last.epoch(), last.counter() + 1);
    save(nonce);
    byte[] plaintext = text.getBytes(UTF_8);
    try {
      Cipher gcm = Cipher.getInstance("AES/GCM/NoPadding");
      gcm.init(Cipher.ENCRYPT_MODE, key, new GCMParameterSpec(TAG_BITS, nonce.bytes().toArray()));
      return new Message(nonce, Bytes.copyOf(gcm.doFinal(plaintext)).prefix(plaintext.length));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every JDK provides AES-GCM.", e);
    }
  }

  /** Copies the directory, as a backup or a disk image does, and returns the writer in the copy. */
  CounterWriter copy() throws IOException {
    Path target = Files.createTempDirectory(directory.getParent(), "copy-");
    CounterWriter copy = new CounterWriter(name, key, target);
    copy.restore(this);
    return copy;
  }

  void restore(CounterWriter backup) throws IOException {
    for (Path file : MoreFiles.listFiles(backup.directory)) {
      Files.copy(file, directory.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  Nonce lastNonce() throws IOException {
    return Nonce.decode(Bytes.copyOf(Files.readAllBytes(directory.resolve("nonce")))).orElseThrow();
  }

  private void save(Nonce nonce) throws IOException {
    Files.write(directory.resolve("nonce"), nonce.bytes().toArray());
  }
}

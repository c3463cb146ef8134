// SPDX-License-Identifier: Apache-2.0
package io.pawl.registry;

import static io.pawl.domain.fault.CoreError.EPOCH_EXHAUSTED;
import static io.pawl.domain.fault.CoreError.SLOT_TAKEN;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.pawl.domain.fault.Faults;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.registry.Registration;
import io.pawl.domain.registry.RegistrationOutcome;
import io.pawl.domain.registry.RegistrationOutcome.Accepted;
import io.pawl.domain.registry.RegistrationOutcome.Cloned;
import io.pawl.domain.registry.RegistrationOutcome.EpochRollback;
import io.pawl.domain.registry.RegistrationOutcome.SlotCollision;
import io.pawl.domain.registry.WriterRow;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.DurableFile;
import io.pawl.ports.support.SystemEntropy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/// A process that encrypts with AES-GCM, under a key that it shares with other writers. AES-GCM is
/// broken if a nonce is used twice with one key, so each part of the nonce rules out one
/// repetition:
///
/// ```
/// slot      a hash of the writer's name    has one owner, whom the registry records
/// epoch     granted by the registry        differs between the starts of one writer
/// counter   kept in memory                 differs between the messages of one start
/// ```
///
/// A writer keeps its last epoch in a file, but cannot trust that file, which may have been
/// restored from a backup or cloned with its machine. So it only proposes an epoch, and encrypts
/// nothing until the registry has granted one.
///
/// The domain calls a writer a *node*, because in the library every node is one.
public final class Writer {
  private static final int TAG_BITS = 128;

  private final SecretKey key;
  private final Registration granted;
  private long counter;

  /// Grants each epoch of a slot to at most one process. [RegistryMember] implements it.
  public interface Registry {
    RegistrationOutcome register(Registration registration);
  }

  /// An encrypted message. The ciphertext ends with AES-GCM's tag.
  public record Message(Nonce nonce, Bytes ciphertext) {}

  private Writer(SecretKey key, Registration granted) {
    this.key = key;
    this.granted = granted;
  }

  /// Starts a writer, once the registry has granted it an epoch.
  ///
  /// @param epochFile holds the writer's last epoch. A new writer has no such file yet
  /// @throws io.pawl.domain.fault.Fault if another writer has this one's slot, no epoch is left, or
  ///   the registry is unavailable
  public static Writer start(NodeName name, Path epochFile, SecretKey key, Registry registry)
      throws IOException {
    LocalEpoch last = readEpoch(epochFile);
    while (true) {
      // The incarnation exists only in memory, so a clone of this disk cannot have the same one.
      Incarnation incarnation = new SystemEntropy().incarnation();
      Registration request =
          new Registration(ClusterKey.ID, NodeId.of(name), after(last), incarnation);
      switch (registry.register(request)) {
        case Accepted _ -> {
          DurableFile.replace(epochFile, Bytes.utf8(request.epoch() + "\n"));
          return new Writer(key, request);
        }
        // The file was stale, or a clone was faster. Continue after the registry's latest epoch.
        case EpochRollback(WriterRow row) -> last = row.lastEpoch();
        case Cloned(WriterRow row) -> last = row.lastEpoch();
        case SlotCollision(WriterRow row) ->
            throw Faults.withRemedy(
                SLOT_TAKEN.fault("The slot of %s belongs to node %s.", name.value(), row.owner()),
                "Give this writer another name.");
      }
    }
  }

  /// Encrypts a message with the next nonce of this writer's epoch.
  public synchronized Message encrypt(Bytes plaintext) {
    Nonce nonce = new Nonce(granted.node().slot(), granted.epoch(), ++counter);
    try {
      Cipher gcm = Cipher.getInstance("AES/GCM/NoPadding");
      gcm.init(Cipher.ENCRYPT_MODE, key, new GCMParameterSpec(TAG_BITS, nonce.bytes().toArray()));
      return new Message(nonce, Bytes.wrap(gcm.doFinal(plaintext.toArray())));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Cannot encrypt. The key must be an AES key.", e);
    }
  }

  private static LocalEpoch after(LocalEpoch last) {
    if (last.remaining() == 0) {
      throw Faults.withRemedy(
          EPOCH_EXHAUSTED.fault("Epoch %s was the last.", last.value()),
          "Give this writer another name.");
    }
    return new LocalEpoch(last.value() + 1);
  }

  /// A missing or garbled file counts as epoch 0. If that is too low, the registry says so.
  private static LocalEpoch readEpoch(Path file) throws IOException {
    try {
      return new LocalEpoch(Integer.parseInt(Files.readString(file, ISO_8859_1).strip()));
    } catch (NoSuchFileException | IllegalArgumentException _) {
      return new LocalEpoch(0);
    }
  }
}

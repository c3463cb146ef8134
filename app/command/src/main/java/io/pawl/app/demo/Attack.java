// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.demo.Line.Tone;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.wire.Bytes;
import io.pawl.registry.Writer;
import io.pawl.registry.Writer.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import javax.crypto.SecretKey;

/// Tries to recover a password without the key. AES-GCM XORs a plaintext with a keystream that
/// depends only on the key and the nonce, so one known message reveals any other with its nonce.
///
/// The victim is the [Writer] of `app/registry`. Unlike the library, it uses no salt, so nothing
/// but a registry can protect it.
final class Attack {
  static final NodeName WRITER = new NodeName("alpha");

  private static final String PASSWORD = "tr0ub4dor&3";
  private static final String KNOWN_TEXT = "hello world";

  private final Path epochFile;
  private final SecretKey key;
  private final Startup startup;
  private final Transcript transcript;

  /// @param epochFile the only file on the writer's disk, with its last epoch
  Attack(Path epochFile, SecretKey key, Startup startup, Transcript transcript) {
    this.epochFile = epochFile;
    this.key = key;
    this.startup = startup;
    this.transcript = transcript;
  }

  /// Supplies the registry from which the writer requests an epoch when it starts. This is the only
  /// difference between the unprotected writer and the protected one.
  @FunctionalInterface
  interface Startup {
    /// Returns the registry for one start of the writer.
    ///
    /// @param event the transcript's label for this start
    Writer.Registry registryFor(String event);
  }

  /// Restores a backup of the writer's disk, and returns whether the password leaked.
  boolean afterRestore() throws IOException {
    Path backup = copyDisk("backup");
    transcript.say("Back up the writer's disk");
    Message password = encrypt("A = encrypt(password)", start("Restart", epochFile), PASSWORD);
    start("Restart", epochFile);
    Files.copy(backup, epochFile, StandardCopyOption.REPLACE_EXISTING);
    return leaks(password, start("Restore the backup, and start", epochFile));
  }

  /// Runs the writer beside a clone of its disk, and returns whether the password leaked.
  boolean afterClone() throws IOException {
    Path clone = copyDisk("clone");
    transcript.say("Clone the writer's disk");
    Message password =
        encrypt("A = encrypt(password)", start("Start the original", epochFile), PASSWORD);
    return leaks(password, start("Start the clone", clone));
  }

  private Path copyDisk(String purpose) throws IOException {
    return Files.copy(epochFile, Path.of(epochFile + "." + purpose));
  }

  @CanIgnoreReturnValue
  private Writer start(String event, Path disk) throws IOException {
    return Writer.start(WRITER, disk, key, startup.registryFor(event));
  }

  /// Has the writer encrypt a known text, and returns whether that reveals the password.
  private boolean leaks(Message password, Writer writer) {
    Message known = encrypt("B = encrypt(\"%s\")".formatted(KNOWN_TEXT), writer, KNOWN_TEXT);
    Bytes keystream = xor(known.ciphertext(), Bytes.utf8(KNOWN_TEXT));
    Bytes guess = xor(password.ciphertext(), keystream);

    boolean leaked = guess.equals(Bytes.utf8(PASSWORD));
    String action = "A xor B xor \"%s\"".formatted(KNOWN_TEXT);
    if (leaked) {
      String text = guess.decodeUtf8().orElseThrow();
      transcript.show(Tone.UNSAFE, action, "\"%s\": the password, without the key".formatted(text));
    } else {
      transcript.show(Tone.SAFE, action, hex(guess) + ": noise");
    }
    return leaked;
  }

  /// Encrypts a text and shows the result. Returns it without its tag, which the attack does not
  /// need.
  private Message encrypt(String action, Writer writer, String text) {
    Bytes plaintext = Bytes.utf8(text);
    Message message = writer.encrypt(plaintext);
    Nonce nonce = message.nonce();
    Bytes ciphertext = message.ciphertext().prefix(plaintext.length());
    transcript.show(
        action,
        "nonce %s | %s | %s   ciphertext %s"
            .formatted(nonce.slot(), nonce.epoch(), nonce.counter(), hex(ciphertext)));
    return new Message(nonce, ciphertext);
  }

  private static Bytes xor(Bytes left, Bytes right) {
    byte[] result = left.toArray();
    byte[] mask = right.toArray();
    for (int i = 0; i < result.length; i++) {
      result[i] ^= mask[i];
    }
    return Bytes.copyOf(result);
  }

  private static String hex(Bytes bytes) {
    return HexFormat.of().formatHex(bytes.toArray());
  }
}

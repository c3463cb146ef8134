// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import io.pawl.app.demo.CounterWriter.Message;
import io.pawl.app.demo.Line.Tone;
import io.pawl.domain.seal.Nonce;
import io.pawl.domain.wire.Bytes;
import java.io.IOException;
import java.util.HexFormat;

/**
 * Tries to recover a password without the key. AES-GCM XORs a plaintext with a keystream that
 * depends only on the key and the nonce, so one known message reveals any other with its nonce.
 *
 * @param startup what the writer does before it encrypts, which is all that a defense may change
 */
record Attack(Startup startup, Transcript transcript) {
  private static final String PASSWORD = "tr0ub4dor&3";
  private static final String KNOWN = "hello world";

  /** Starts a writer from its directory. */
  @FunctionalInterface
  interface Startup {
    void start(String event, CounterWriter writer) throws IOException;
  }

  /** Restores a backup of a running writer, and returns whether the password leaked. */
  boolean afterRestore(CounterWriter writer) throws IOException {
    CounterWriter backup = writer.copy();
    transcript.say("Back up the writer's directory");
    startup.start("Restart", writer);
    Message password = encrypt("A = encrypt(password)", writer, PASSWORD);
    startup.start("Restart", writer);
    writer.restore(backup);
    startup.start("Restore the backup, and start", writer);
    return recovers(password, writer);
  }

  /** Runs a writer beside a clone of its disk, and returns whether the password leaked. */
  boolean afterClone(CounterWriter writer) throws IOException {
    CounterWriter clone = writer.copy();
    transcript.say("Clone the writer's directory");
    startup.start("Start the original", writer);
    Message password = encrypt("A = encrypt(password)", writer, PASSWORD);
    startup.start("Start the clone", clone);
    return recovers(password, clone);
  }

  private boolean recovers(Message password, CounterWriter writer) throws IOException {
    Message known = encrypt("B = encrypt(\"%s\")".formatted(KNOWN), writer, KNOWN);
    Bytes keystream = xor(known.ciphertext(), Bytes.utf8(KNOWN));
    Bytes guess = xor(password.ciphertext(), keystream);

    boolean leaked = guess.equals(Bytes.utf8(PASSWORD));
    String action = "A xor B xor \"%s\"".formatted(KNOWN);
    if (leaked) {
      String text = guess.decodeUtf8().orElseThrow();
      transcript.show(Tone.UNSAFE, action, "\"%s\": the password, without the key".formatted(text));
    } else {
      transcript.show(Tone.SAFE, action, hex(guess) + ": noise");
    }
    return leaked;
  }

  private Message encrypt(String action, CounterWriter writer, String text) throws IOException {
    Message message = writer.encrypt(text);
    Nonce nonce = message.nonce();
    transcript.show(
        action,
        "nonce %s | %s | %s   ciphertext %s"
            .formatted(nonce.slot(), nonce.epoch(), nonce.counter(), hex(message.ciphertext())));
    return message;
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

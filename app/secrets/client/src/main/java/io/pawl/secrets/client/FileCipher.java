// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.seal.SecretAccess;
import io.pawl.domain.seal.SecretBytes;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.StreamingCipher;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Encrypts and decrypts streams of any length in constant memory. Each stream has its own data key,
 * which a transit key wraps, so a call makes one request. No call closes a stream. Thread-safe.
 */
public final class FileCipher {
  private static final String FORMAT = "pawl-file/1";

  /** The first line of a file: the format, the transit key's name and the wrapped data key. */
  private static final Pattern HEADER = Pattern.compile(FORMAT + " ([!-~]+) ([!-~]+)\n");

  private static final int MAX_HEADER_BYTES = 512;
  private static final int BUFFER_BYTES = 64 << 10;

  private final TransitCipher transit;

  FileCipher(TransitCipher transit) {
    this.transit = transit;
  }

  /**
   * Encrypts a stream. After a failure, what was written does not decrypt.
   *
   * @param context authenticated but not stored, such as the name of the file. It may be empty
   */
  public void encrypt(InputStream plaintext, OutputStream ciphertext, String context)
      throws IOException {
    TransitCipher.Output dataKey = transit.generateDataKey();
    String header =
        "%s %s %s\n".formatted(FORMAT, transit.key(), dataKey.ciphertext().orElseThrow());
    ciphertext.write(Bytes.utf8(header).toArray());
    OutputStream encrypting =
        cipher(dataKey.plaintext().orElseThrow().toArray(), header + context)
            .encrypt(keptOpen(ciphertext));
    plaintext.transferTo(encrypting);
    // Not in a finally block: closing marks the ciphertext as complete.
    encrypting.close();
  }

  /**
   * Decrypts a stream. Every byte written is authentic, but the plaintext is complete only if this
   * method returns. Otherwise, discard it.
   *
   * @throws Fault {@code INTEGRITY} or {@code INPUT_MALFORMED} if the stream was truncated or
   *     modified, or was encrypted with another key or context
   */
  public void decrypt(InputStream ciphertext, OutputStream plaintext, String context)
      throws IOException {
    String header = firstLine(ciphertext);
    byte[] dataKey = transit.decrypt(wrappedKey(header));
    InputStream decrypting = cipher(dataKey, header + context).decrypt(ciphertext);
    byte[] buffer = new byte[BUFFER_BYTES];
    for (int read = read(decrypting, buffer); read >= 0; read = read(decrypting, buffer)) {
      plaintext.write(buffer, 0, read);
    }
  }

  private static String firstLine(InputStream file) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = file.read(); next >= 0; next = file.read()) {
      line.append((char) next);
      if (next == '\n' || line.length() == MAX_HEADER_BYTES) {
        break;
      }
    }
    return line.toString();
  }

  /** The header is not authenticated yet, so its key name is only compared and never used. */
  private String wrappedKey(String header) {
    Matcher fields = HEADER.matcher(header);
    if (!fields.matches()) {
      throw CoreError.INPUT_MALFORMED.fault("Not a file from `pawl encrypt` (bad header).");
    }
    if (!fields.group(1).equals(transit.key())) {
      throw CoreError.INPUT_MALFORMED.fault(
          "The file's header specifies key '%s', not '%s'.", fields.group(1), transit.key());
    }
    return fields.group(2);
  }

  private static int read(InputStream decrypting, byte[] buffer) throws IOException {
    try {
      return decrypting.read(buffer);
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    } catch (IOException notAuthentic) {
      // Not kept as the cause, because its message dumps the state of the stream.
      throw CoreError.INTEGRITY.fault("The file is truncated or failed authentication.");
    }
  }

  private static StreamingCipher cipher(byte[] dataKey, String associatedData) {
    if (dataKey.length != SecretBytes.LENGTH) {
      throw CoreError.INTEGRITY.fault("The file's header does not contain a data key.");
    }
    try (SecretBytes secret = SecretBytes.copyOf(dataKey, SecretAccess.granted())) {
      return new StreamingCipher(secret, Bytes.utf8(associatedData));
    }
  }

  private static OutputStream keptOpen(OutputStream stream) {
    return new BufferedOutputStream(stream) {
      @Override
      public void close() throws IOException {
        flush();
      }
    };
  }
}

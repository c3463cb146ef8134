// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.registry;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.key.DekId;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * An encrypted value for one row of a {@link SealedTable}. A command carries it there, and it can
 * be decrypted only from there.
 *
 * <pre>
 * ciphertext    table_len u16 | table | key_len u32 | key | envelope_len u32 | envelope
 * </pre>
 */
public final class Ciphertext {
  public static final int MAX_KEY_BYTES = 512;
  public static final int MAX_PLAINTEXT_BYTES = 1 << 20;

  final String table;
  final Bytes envelope;
  final DekId storageKey;
  private final Bytes key;

  Ciphertext(String table, Bytes key, Bytes envelope) {
    checkTableName(table);
    checkSizes(key, envelope.length() - Envelope.OVERHEAD);
    this.table = table;
    this.key = key;
    this.envelope = envelope;
    this.storageKey = Envelope.key(envelope).orElseThrow();
  }

  public static Ciphertext read(ByteReader in) {
    return new Ciphertext(in.string("table"), in.blob("key"), in.blob("envelope"));
  }

  public ByteWriter writeTo(ByteWriter out) {
    return out.string(table).blob(key).blob(envelope);
  }

  /** The key of its row. */
  public Bytes key() {
    return key;
  }

  static void checkTableName(String name) {
    checkArgument(
        name.matches("[a-z0-9-]{1,32}"),
        "Name a table with 1 to 32 lowercase letters, digits and hyphens.");
  }

  static void checkSizes(Bytes key, int plaintextLength) {
    checkArgument(
        key.length() <= MAX_KEY_BYTES, "Shorten the key to at most %s bytes.", MAX_KEY_BYTES);
    checkArgument(
        plaintextLength <= MAX_PLAINTEXT_BYTES,
        "Split the value into rows of at most %s bytes.",
        MAX_PLAINTEXT_BYTES);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Ciphertext that
        && table.equals(that.table)
        && key.equals(that.key)
        && envelope.equals(that.envelope);
  }

  @Override
  public int hashCode() {
    return (int) envelope.crc32c();
  }
}

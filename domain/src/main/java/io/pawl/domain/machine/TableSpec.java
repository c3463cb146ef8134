// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.machine;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.Bytes;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Describes a table, which consists of all rows whose keys start with a prefix.
 *
 * @param decoder receives the rest of the key, and the row. Tools print its result, which must
 *     therefore reveal no secret
 * @param hasSecretKeys see {@link #withSecretKeys}
 * @param isBackedUp see {@link #omittedFromBackups}
 */
public record TableSpec(
    Bytes prefix,
    BiFunction<Bytes, Bytes, ?> decoder,
    boolean hasSecretKeys,
    Content content,
    boolean isBackedUp) {
  /** The bytes of heap that each row takes in the index of a member that is at its row limit. */
  private static final int ROW_HEAP_BYTES = 25;

  /** The heap that a secret key takes in addition to its bytes. */
  private static final int SECRET_KEY_HEAP_BYTES = 100;

  /** What a table holds, which decides what a restore does with it. */
  public enum Content {
    /** Replaced with the backup's rows. */
    DATA,
    /** Like data, but by default the backup's rows are dropped: some may have been revoked. */
    CREDENTIALS,
    /**
     * Derived from other rows. A restore on a running cluster discards both the cluster's rows and
     * the backup's.
     */
    DERIVED,
    /** Must never be rolled back, so a restore on a running cluster keeps the cluster's rows. */
    CLUSTER
  }

  /** A table whose keys may be stored unencrypted. */
  public TableSpec(Bytes prefix, BiFunction<Bytes, Bytes, ?> decoder) {
    this(prefix, decoder, false, Content.DATA, true);
  }

  /** A table whose rows can be decoded without their keys. */
  public static TableSpec of(Bytes prefix, Function<ByteReader, ?> parser) {
    return new TableSpec(prefix, (key, row) -> Rows.parse(row, parser));
  }

  public static TableSpec ofNumbers(Bytes prefix) {
    return new TableSpec(prefix, (key, row) -> Rows.number(row));
  }

  /** A table whose rows are empty, or mean nothing on their own. */
  public static TableSpec index(Bytes prefix) {
    return new TableSpec(prefix, (key, row) -> row);
  }

  /**
   * Returns a copy of this table whose row keys are <em>secret</em>: the store encrypts them as
   * well as the rows. Encrypted keys lose their order, so every member keeps the plaintext keys in
   * memory, and a scan looks up each row separately.
   *
   * <p>This setting is not part of the replicated state, so any release can change it. A store that
   * was written with a different set of secret tables is rewritten when it is opened.
   */
  public TableSpec withSecretKeys() {
    return new TableSpec(prefix, decoder, true, content, isBackedUp);
  }

  /** How many times a row counts toward the row limit, which protects a member's heap. */
  public int weightOf(Bytes key) {
    return hasSecretKeys ? 1 + (SECRET_KEY_HEAP_BYTES + key.length()) / ROW_HEAP_BYTES : 1;
  }

  public TableSpec holding(Content other) {
    return new TableSpec(prefix, decoder, hasSecretKeys, other, isBackedUp);
  }

  /** Returns this table as one whose rows every restore discards, even into a new cluster. */
  public TableSpec omittedFromBackups() {
    return new TableSpec(prefix, decoder, hasSecretKeys, content, false);
  }

  /** The prefix up to its first separator, such as {@code !result}. */
  public String name() {
    return Rows.string(prefix).replaceFirst("[|].*", "");
  }

  public Object decode(Bytes key, Bytes row) {
    return decoder.apply(key.suffix(prefix.length()), row);
  }
}

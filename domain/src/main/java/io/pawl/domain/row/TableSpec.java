// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.row;

import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.Bytes;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The rows whose keys start with a prefix.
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
  /** The heap that a member needs for any row, when it is at its row limit. */
  private static final int ROW_HEAP_BYTES = 25;

  /** The heap that a secret key takes in addition to its bytes. */
  private static final int SECRET_KEY_HEAP_BYTES = 100;

  /** What a table holds, which decides what a restore does with it. */
  public enum Content {
    /** Replaced with the backup's rows. */
    DATA,
    /** Like data, but by default the backup's rows are dropped: some may have been revoked. */
    CREDENTIALS,
    /** Describes other rows. A running cluster discards both its own rows and the backup's. */
    DERIVED,
    /** Must never move backward, so a running cluster keeps its own rows. */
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
   * Returns this table with keys that a store must encrypt too. Every member keeps such keys in
   * memory, and a scan looks up each row. This is no part of the replicated state, so it can change
   * in any release: a store that was written with other secret tables is rewritten when it opens.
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

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.api;

import io.pawl.core.internal.protocol.Api;
import io.pawl.domain.wire.Bytes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The JSON bodies for values, transactions and watches. See {@link Api}.
 *
 * <p>On the wire, a name is relative to the request's {@code ?mount}. In the Java client, it is
 * always a whole path, which starts with its mount.
 */
public final class ValueApi {
  /** The mount of a request that names none. */
  public static final String DEFAULT_MOUNT = "secret/";

  /** The maximum length of a value, in bytes. */
  public static final int MAX_VALUE_LENGTH = 1 << 20;

  private ValueApi() {}

  /**
   * The metadata of one version of a value.
   *
   * @param etag the revision that wrote this version
   * @param length the size of the plaintext in bytes
   * @param type the media type
   * @param key the id of the key that it is encrypted under
   */
  public record Version(
      String name,
      long version,
      String etag,
      int length,
      String type,
      Instant stored,
      boolean deleted,
      long key) {

    public Version withName(String changed) {
      return new Version(changed, version, etag, length, type, stored, deleted, key);
    }
  }

  /** The retained versions of a value, oldest first. */
  public record History(String name, List<Version> versions) {}

  /**
   * One page of a listing: the current version of each value, sorted by name.
   *
   * @param next the name to continue after; empty on the last page
   */
  public record Page(List<Version> values, Optional<String> next) {}

  /** Changes that are applied atomically. */
  public record Transaction(List<Change> changes) {}

  /**
   * One put or delete in a transaction. Create it with {@link #put(String, String)} or {@link
   * #delete}.
   *
   * @param if_ the {@code ETag} that the value must have, or {@code none} if it must not exist
   */
  public record Change(
      Optional<String> put,
      Optional<String> text,
      Optional<Bytes> base64,
      Optional<String> type,
      Optional<String> delete,
      Optional<String> if_) {

    public static Change put(String name, String text) {
      return new Change(
          Optional.of(name),
          Optional.of(text),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
    }

    /**
     * Returns a change that stores binary content.
     *
     * @param type the media type that reads will report
     */
    public static Change put(String name, Bytes bytes, String type) {
      return new Change(
          Optional.of(name),
          Optional.empty(),
          Optional.of(bytes),
          Optional.of(type),
          Optional.empty(),
          Optional.empty());
    }

    public static Change delete(String name) {
      return new Change(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.of(name),
          Optional.empty());
    }

    /**
     * Returns a conditional copy of this change. If the condition fails, so does the whole
     * transaction.
     */
    public Change onlyIf(Condition condition) {
      return new Change(
          put,
          text,
          base64,
          type,
          delete,
          condition.equals(Condition.NONE)
              ? Optional.empty()
              : Optional.of(
                  condition.equals(Condition.ABSENT)
                      ? "none"
                      : Long.toString(condition.revision())));
    }

    /** The name of the value to put or delete. Empty if the change is malformed. */
    public String name() {
      return put.or(() -> delete).orElse("");
    }

    public Change withName(String changed) {
      return new Change(
          put.map(old -> changed), text, base64, type, delete.map(old -> changed), if_);
    }

    /** Omits the content, which may be secret. */
    @Override
    public String toString() {
      return (put.isPresent() ? "put " : "delete ") + name();
    }
  }

  /**
   * One line of the change stream. A line without a name is a progress notification: there were no
   * further changes up to its revision.
   *
   * @param change {@code stored} or {@code deleted}
   */
  public record ChangeEvent(
      long revision, Optional<String> name, Optional<Long> version, Optional<String> change) {}
}

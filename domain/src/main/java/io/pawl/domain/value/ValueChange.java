// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain.value;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.CharMatcher;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import java.util.Arrays;
import java.util.List;

/** A change to one value. */
public sealed interface ValueChange {

  ValueName name();

  /**
   * Stores a new version.
   *
   * @param type the media type that reads return
   * @param envelope sealed under the active storage key, with the mount and the name as its context
   */
  record Put(ValueName name, Permitted permitted, Condition condition, String type, Bytes envelope)
      implements ValueChange {
    /** The maximum plaintext length, in bytes. */
    public static final int MAX_LENGTH = 1 << 20;

    /** The maximum length of a media type. */
    public static final int MAX_TYPE_LENGTH = 100;

    public Put {
      checkArgument(
          isValidType(type),
          "A media type must be printable ASCII of at most %s characters.",
          MAX_TYPE_LENGTH);
      checkArgument(isEnvelope(envelope), "The envelope of %s is malformed.", name);
    }

    /** A put that may both create and update the value. */
    public Put(ValueName name, Condition condition, String type, Bytes envelope) {
      this(name, Permitted.BOTH, condition, type, envelope);
    }

    static boolean isValidType(String type) {
      return type.length() <= MAX_TYPE_LENGTH && CharMatcher.inRange(' ', '~').matchesAllOf(type);
    }
  }

  /** Changes the metadata of a value, and creates it without versions if it does not exist. */
  record Configure(ValueName name, Permitted permitted, ValueMetadata.Update update)
      implements ValueChange {}

  /**
   * Deletes a value.
   *
   * @param withHistory whether to remove all versions permanently; otherwise the deletion can be
   *     undone
   */
  record Delete(ValueName name, Condition condition, boolean withHistory) implements ValueChange {}

  /**
   * Copies the previous version into a new one. If the value is deleted, copies the deleted
   * version.
   */
  record Undo(ValueName name, Condition condition) implements ValueChange {}

  /**
   * Deletes, restores or destroys existing versions.
   *
   * @param versions version numbers; unknown ones are ignored
   */
  record Mark(ValueName name, Kind kind, List<Long> versions) implements ValueChange {

    /** What happens to the versions. */
    public enum Kind {
      DELETE(1),
      RESTORE(2),
      /** Removes the ciphertext permanently. */
      DESTROY(3);

      private final int code;

      Kind(int code) {
        this.code = code;
      }

      public int code() {
        return code;
      }

      public static Kind ofCode(int code) {
        return Arrays.stream(values())
            .filter(kind -> kind.code == code)
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("Unknown mark %s.".formatted(code)));
      }
    }

    public Mark {
      versions = List.copyOf(versions);
      checkArgument(
          versions.size() <= ValueSettings.MAX_VERSIONS,
          "At most %s versions can be changed at once.",
          ValueSettings.MAX_VERSIONS);
    }
  }

  /**
   * Re-encrypts a version under the active key. Its plaintext, number and revision are unchanged.
   *
   * @param version the version number
   * @param revision the revision that stored the version. If that version no longer exists, nothing
   *     changes
   */
  record Reencrypt(ValueName name, long version, long revision, Bytes envelope)
      implements ValueChange {
    public Reencrypt {
      checkArgument(isEnvelope(envelope), "The envelope of %s is malformed.", name);
    }
  }

  /**
   * A compare-and-set precondition on the current version.
   *
   * @param revision the revision that must have stored it. {@link #NONE} always holds, and {@link
   *     #ABSENT} requires that the value does not exist
   */
  record Condition(long revision) {
    public static final Condition NONE = new Condition(-1);
    public static final Condition ABSENT = new Condition(0);

    public Condition {
      checkArgument(revision >= -1, "Invalid revision %s.", revision);
    }
  }

  /**
   * Which of {@code create} and {@code update} the writer's policies grant. Only apply knows which
   * one it needs. As in Vault, a value exists until it is purged, even if it has no live version.
   */
  record Permitted(boolean create, boolean update) {
    public static final Permitted BOTH = new Permitted(true, true);
  }

  /** Whether the bytes have a valid size and header. They are not authenticated. */
  static boolean isEnvelope(Bytes bytes) {
    return bytes.length() <= Put.MAX_LENGTH + Envelope.OVERHEAD
        && Envelope.key(bytes) instanceof Decoded.Value;
  }
}

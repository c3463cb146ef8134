// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.kv.state;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.CharMatcher;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.seal.Envelope;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.secrets.server.state.mount.ValueSettings;
import java.util.List;
import java.util.Optional;

/** A change to one value. */
public sealed interface ValueChange {

  ValueName name();

  StoredResult decide(ValueRules rules);

  void writeTo(ByteWriter out);

  /** The envelope that this change carries. */
  default Optional<Bytes> newEnvelope() {
    return Optional.empty();
  }

  /** Whether it may remove versions for good, and stores none. */
  default boolean mayPurge() {
    return false;
  }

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
    static final int MAX_TYPE_LENGTH = 100;

    public Put {
      checkArgument(
          type.length() <= MAX_TYPE_LENGTH && CharMatcher.inRange(' ', '~').matchesAllOf(type),
          "A media type must be printable ASCII of at most %s characters.",
          MAX_TYPE_LENGTH);
      checkArgument(isEnvelope(envelope), "The envelope of %s is malformed.", name);
    }

    /** A put that may both create and update the value. */
    public Put(ValueName name, Condition condition, String type, Bytes envelope) {
      this(name, Permitted.BOTH, condition, type, envelope);
    }

    @Override
    public StoredResult decide(ValueRules rules) {
      return rules.put(this);
    }

    @Override
    public void writeTo(ByteWriter out) {
      permitted.writeTo(ValueCodec.write(out.u8(1), name)).u64(condition.revision());
      ValueCodec.write(out, type);
      out.blob(envelope);
    }

    @Override
    public Optional<Bytes> newEnvelope() {
      return Optional.of(envelope);
    }
  }

  /** Changes the metadata of a value, and creates it without versions if it does not exist. */
  record Configure(ValueName name, Permitted permitted, ValueMetadata.Update update)
      implements ValueChange {

    @Override
    public StoredResult decide(ValueRules rules) {
      return rules.configure(this);
    }

    @Override
    public void writeTo(ByteWriter out) {
      permitted.writeTo(ValueCodec.write(out.u8(6), name));
      ValueCodec.write(out, update);
    }
  }

  /**
   * Deletes a value.
   *
   * @param withHistory whether to remove all versions permanently; otherwise the deletion can be
   *     undone
   */
  record Delete(ValueName name, Condition condition, boolean withHistory) implements ValueChange {

    @Override
    public StoredResult decide(ValueRules rules) {
      return rules.delete(this);
    }

    @Override
    public void writeTo(ByteWriter out) {
      ValueCodec.write(out.u8(2), name).u64(condition.revision()).flag(withHistory);
    }

    @Override
    public boolean mayPurge() {
      return true;
    }
  }

  /**
   * Copies the previous version into a new one. If the value is deleted, copies the deleted
   * version.
   */
  record Undo(ValueName name, Condition condition) implements ValueChange {

    @Override
    public StoredResult decide(ValueRules rules) {
      return rules.undo(this);
    }

    @Override
    public void writeTo(ByteWriter out) {
      ValueCodec.write(out.u8(3), name).u64(condition.revision());
    }
  }

  /**
   * Deletes, restores or destroys existing versions.
   *
   * @param versions version numbers; unknown ones are ignored
   */
  record Mark(ValueName name, MarkKind kind, List<Long> versions) implements ValueChange {

    public Mark {
      versions = List.copyOf(versions);
      checkArgument(
          versions.size() <= ValueSettings.MAX_VERSIONS,
          "At most %s versions can be changed at once.",
          ValueSettings.MAX_VERSIONS);
    }

    @Override
    public StoredResult decide(ValueRules rules) {
      return rules.mark(this);
    }

    @Override
    public void writeTo(ByteWriter out) {
      ValueCodec.write(out.u8(5), name).u8(kind.code()).u8(versions.size());
      versions.forEach(out::u64);
    }

    @Override
    public boolean mayPurge() {
      return true;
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

    @Override
    public StoredResult decide(ValueRules rules) {
      return rules.reencrypt(this);
    }

    @Override
    public void writeTo(ByteWriter out) {
      ValueCodec.write(out.u8(4), name).u64(version).u64(revision).blob(envelope);
    }

    @Override
    public Optional<Bytes> newEnvelope() {
      return Optional.of(envelope);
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

    private ByteWriter writeTo(ByteWriter out) {
      return out.flag(create).flag(update);
    }
  }

  /** Whether the bytes have a valid size and header. They are not authenticated. */
  static boolean isEnvelope(Bytes bytes) {
    return bytes.length() <= Put.MAX_LENGTH + Envelope.OVERHEAD
        && Envelope.key(bytes) instanceof Decoded.Value;
  }

  static ValueChange read(ByteReader in) {
    int kind = in.u8("kind");
    ValueName name = ValueCodec.readName(in);
    return switch (kind) {
      case 1 ->
          new Put(
              name,
              readPermitted(in),
              readCondition(in),
              ValueCodec.readType(in),
              in.blob("envelope"));
      case 2 -> new Delete(name, readCondition(in), in.flag("with_history"));
      case 3 -> new Undo(name, readCondition(in));
      case 4 -> new Reencrypt(name, in.u64("version"), in.u64("revision"), in.blob("envelope"));
      case 5 ->
          new Mark(
              name,
              in.constant("mark", MarkKind.values(), MarkKind::code),
              in.list(in.u8("count"), each -> each.u64("version")));
      case 6 -> new Configure(name, readPermitted(in), ValueCodec.readUpdate(in));
      default -> throw CoreError.ENTRY_MALFORMED.fault("Unknown value change kind %02x.", kind);
    };
  }

  private static Condition readCondition(ByteReader in) {
    return new Condition(in.u64("condition"));
  }

  private static Permitted readPermitted(ByteReader in) {
    return new Permitted(in.flag("create"), in.flag("update"));
  }
}

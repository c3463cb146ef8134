// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.hash.Hashing;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.mount.Mount;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import java.util.Optional;

/**
 * A fact about the {@linkplain State#isRule rules} that a request relies on (ADR 0070). It concerns
 * their content, so rewriting a rule without changing it leaves the premise true.
 *
 * <pre>
 * row     01 | key_len u16 | key | exists u8 | [the first 16 bytes of the row's SHA-256]
 * mount   02 | path_len u16 | path | id u64 | type u8
 * </pre>
 */
public sealed interface Premise {
  boolean holdsIn(State state);

  ByteWriter writeTo(ByteWriter out);

  /**
   * A rule's row has some content, or does not exist.
   *
   * @param digest of the content; empty if there is no such row
   */
  record Row(Bytes key, Optional<Bytes> digest) implements Premise {
    private static final int DIGEST_LENGTH = 16;

    public Row {
      checkArgument(State.isRule(key), "Not the key of a rule.");
      checkArgument(digest.stream().allMatch(it -> it.length() == DIGEST_LENGTH), "Not a digest.");
    }

    public static Row of(Bytes key, Optional<Bytes> row) {
      return new Row(key, row.map(Row::digestOf));
    }

    private static Bytes digestOf(Bytes row) {
      return Bytes.wrap(Hashing.sha256().hashBytes(row.toArray()).asBytes()).prefix(DIGEST_LENGTH);
    }

    @Override
    public boolean holdsIn(State state) {
      return equals(of(key, state.row(key)));
    }

    @Override
    public ByteWriter writeTo(ByteWriter out) {
      return out.u8(1).u16(key.length()).bytes(key).optional(digest, out::bytes);
    }
  }

  /** A mount exists and has this type, whatever its settings are. */
  record Mounted(String path, long id, Mount.Type type) implements Premise {
    public static Mounted of(Mount mount) {
      return new Mounted(mount.path(), mount.id(), mount.type());
    }

    @Override
    public boolean holdsIn(State state) {
      return state.mounts().get(path).map(Mounted::of).filter(this::equals).isPresent();
    }

    @Override
    public ByteWriter writeTo(ByteWriter out) {
      return out.u8(2).string(path).u64(id).u8(type.code());
    }
  }

  static Premise read(ByteReader in) {
    int kind = in.u8("premise");
    return switch (kind) {
      case 1 ->
          new Row(
              in.bytes(in.u16("key_len"), "key"),
              in.optional("exists", digest -> digest.bytes(Row.DIGEST_LENGTH, "digest")));
      case 2 -> new Mounted(in.string("path"), in.u64("id"), Mount.Type.ofCode(in.u8("type")));
      default -> throw in.malformed(Sentinel.ENTRY_MALFORMED, "Unknown premise %02x.", kind);
    };
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.access;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.hash.Hashing;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.Rules;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountCodec;
import io.pawl.secrets.server.state.mount.MountTable;
import io.pawl.secrets.server.state.mount.MountType;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A fact about the {@linkplain Rules rules} that a request relies on (ADR 0070). It concerns their
 * content, so rewriting a rule without changing it leaves the premise true.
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
      return equals(of(key, state.get(key)));
    }

    @Override
    public ByteWriter writeTo(ByteWriter out) {
      return out.u8(1).u16(key.length()).bytes(key).optional(digest, out::bytes);
    }

    private static Row read(ByteReader in, Slices slices) {
      Bytes key = in.bytes(in.u16("key_len"), "key");
      in.require(Rules.isRule(slices, key), "Not the key of a rule.");
      return new Row(key, in.optional("exists", digest -> digest.bytes(DIGEST_LENGTH, "digest")));
    }
  }

  /** A mount exists and has this type, whatever its settings are. */
  record Mounted(String path, long id, MountType type) implements Premise {
    public static Mounted of(Mount mount) {
      return new Mounted(mount.path(), mount.id(), mount.type());
    }

    @Override
    public boolean holdsIn(State state) {
      return MountTable.get(state, path).map(Mounted::of).filter(this::equals).isPresent();
    }

    @Override
    public ByteWriter writeTo(ByteWriter out) {
      return out.u8(2).string(path).u64(id).u8(type.code());
    }
  }

  static Premise read(ByteReader in, Slices slices) {
    int kind = in.u8("premise");
    return switch (kind) {
      case 1 -> Row.read(in, slices);
      case 2 -> new Mounted(in.string("path"), in.u64("id"), MountCodec.readType(in, slices));
      default -> throw CoreError.ENTRY_MALFORMED.fault("Unknown premise %02x.", kind);
    };
  }

  /** A view of a state that reports a premise for each rule that is looked up through it. */
  static State recording(State state, Consumer<Premise> observer) {
    return state.observedBy(
        (key, row) -> {
          if (Rules.isRule(state.slices(), key)) {
            observer.accept(Row.of(key, row));
          }
        });
  }
}

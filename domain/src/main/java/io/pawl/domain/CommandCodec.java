// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.Command.Bootstrap;
import io.pawl.domain.Command.ChangeAccess;
import io.pawl.domain.Command.Register;
import io.pawl.domain.Command.Rewrap;
import io.pawl.domain.Command.Rotate;
import io.pawl.domain.Command.Write;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.value.ValueChange;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.value.ValueChange.Delete;
import io.pawl.domain.value.ValueChange.Mark;
import io.pawl.domain.value.ValueChange.Put;
import io.pawl.domain.value.ValueChange.Reseal;
import io.pawl.domain.value.ValueChange.Undo;
import io.pawl.domain.value.ValueName;
import io.pawl.domain.wire.ByteCursor;
import io.pawl.domain.wire.ByteTape;
import io.pawl.domain.wire.Bytes;
import io.pawl.domain.wire.Decoded;
import io.pawl.domain.writer.Incarnation;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.Registration;
import java.util.stream.Stream;

/**
 * Encodes commands. Members write version 2 and read both versions. Fields in brackets exist only
 * in version 2.
 *
 * <pre>
 * 01 write      version u8 = 2 | at_ms u64 | changes, each:
 *                 kind u8 | name_len u16 | name
 *                 put 1       condition u64 | type_len u8 | type | len u32 | envelope
 *                 delete 2    condition u64 | with_history u8
 *                 undo 3      condition u64
 *                 reseal 4    version u64 | revision u64 | len u32 | envelope
 *                 mark 5      mark u8 | count u8 | versions u64
 * 03 register   version u8 | writer
 * 04 bootstrap  version u8 | [created_at_ms u64] | dek_id u32 | len u32 | wrapped     for storage
 *                 | dek_id u32 | len u32 | wrapped                                    for raft
 *                 | count u32 | writers
 * 05 rotate     version u8 | [created_at_ms u64] | kind u8 (1, 4, 5) | dek_id u32 | purpose u8
 *                 | len u32 | wrapped | writer
 *    rewrap     version u8 = 2 | created_at_ms u64 | kind u8 = 2
 *                 | count u32 | each: dek_id u32 | len u32 | wrapped
 *    writer     dek_id u32 | node_id u64 | epoch u16 | [incarnation 16]
 * 08 access     version u8 = 2 | change, see {@link AccessCodec}
 * </pre>
 *
 * <p>Decoding is strict. A decoder that skipped unknown bytes would let members diverge. Encoding a
 * decoded command yields the original bytes.
 */
public final class CommandCodec {
  private static final int WRITE = 0x01;
  private static final int REGISTER = 0x03;
  private static final int BOOTSTRAP = 0x04;
  private static final int CHANGE_KEYS = 0x05;
  private static final int CHANGE_ACCESS = 0x08;
  private static final int REWRAP = 2;

  private CommandCodec() {}

  public static Bytes encode(Command command) {
    ByteTape tape = new ByteTape();
    if (command instanceof Write write) {
      tape.u8(WRITE).u8(2).u64(write.at());
      write.changes().forEach(change -> write(tape, change));
    } else if (command instanceof Register register) {
      int version = version(register.registration());
      write(tape.u8(REGISTER).u8(version), register.registration(), version);
    } else if (command instanceof Bootstrap bootstrap) {
      int version = begin(tape, BOOTSTRAP, bootstrap.createdAt());
      write(tape, bootstrap.storage());
      write(tape, bootstrap.raft());
      tape.u32(bootstrap.cohort().size());
      bootstrap.cohort().forEach(writer -> write(tape, writer, version));
    } else if (command instanceof ChangeAccess access) {
      AccessCodec.write(tape.u8(CHANGE_ACCESS).u8(2), access.change());
    } else if (command instanceof Rewrap rewrap) {
      begin(tape, CHANGE_KEYS, rewrap.createdAt());
      tape.u8(REWRAP).u32(rewrap.keys().size());
      rewrap.keys().forEach(key -> write(tape, key));
    } else {
      Rotate rotate = (Rotate) command;
      int version = begin(tape, CHANGE_KEYS, rotate.createdAt());
      tape.u8(rotate.kind().subtag()).u32(rotate.key().id().value()).u8(rotate.purpose().code());
      write(tape, rotate.key().wrapped().bytes());
      write(tape, rotate.proposer(), version);
    }
    return tape.bytes();
  }

  public static Decoded<Command> decode(Bytes bytes) {
    return Decoded.parse(bytes, Sentinel.ENTRY_MALFORMED, CommandCodec::read);
  }

  private static Command read(ByteCursor cursor) {
    int opcode = cursor.u8("opcode");
    return switch (opcode) {
      case WRITE -> {
        requireVersion2(cursor);
        yield new Write(cursor.u64("at_ms"), cursor.all(CommandCodec::readChange));
      }
      case REGISTER -> {
        // A truncated registration is malformed regardless of its version.
        cursor.require(cursor.remaining() >= 15, "A registration must be 15 or 31 bytes long.");
        yield new Register(readWriter(cursor, readVersion(cursor)));
      }
      case BOOTSTRAP -> {
        int version = readVersion(cursor);
        yield new Bootstrap(
            readCreatedAt(cursor, version),
            readKey(cursor),
            readKey(cursor),
            cursor.list(cursor.u32("count"), each -> readWriter(each, version)));
      }
      case CHANGE_KEYS -> readKeyChange(cursor);
      case CHANGE_ACCESS -> {
        requireVersion2(cursor);
        yield new ChangeAccess(AccessCodec.read(cursor));
      }
      default ->
          throw cursor.malformed(Sentinel.ENTRY_OPCODE_UNKNOWN, "Unknown opcode %02x.", opcode);
    };
  }

  /** Writes the header, and returns the format version that it chose. */
  private static int begin(ByteTape tape, int opcode, CreatedAt createdAt) {
    if (createdAt instanceof CreatedAt.Recorded recorded) {
      tape.u8(opcode).u8(2).u64(recorded.unixMillis());
      return 2;
    }
    tape.u8(opcode).u8(1);
    return 1;
  }

  private static int readVersion(ByteCursor cursor) {
    int version = cursor.u8("version");
    cursor.require(
        version == 1 || version == 2,
        Sentinel.ENTRY_VERSION_UNKNOWN,
        "Unknown version %02x.",
        version);
    return version;
  }

  private static void requireVersion2(ByteCursor cursor) {
    cursor.require(
        readVersion(cursor) == 2,
        Sentinel.ENTRY_VERSION_UNKNOWN,
        "This command does not exist in version 1.");
  }

  private static CreatedAt readCreatedAt(ByteCursor cursor, int version) {
    return version == 1
        ? CreatedAt.UNRECORDED
        : new CreatedAt.Recorded(cursor.u64("created_at_ms"));
  }

  private static void write(ByteTape tape, ValueChange change) {
    String name = change.name().text();
    if (change instanceof Put put) {
      tape.u8(1).text(name).u64(put.condition().revision());
      ValueCodec.write(tape, put.type());
      write(tape, put.envelope());
    } else if (change instanceof Delete delete) {
      tape.u8(2).text(name).u64(delete.condition().revision()).flag(delete.withHistory());
    } else if (change instanceof Undo undo) {
      tape.u8(3).text(name).u64(undo.condition().revision());
    } else if (change instanceof Reseal reseal) {
      tape.u8(4).text(name).u64(reseal.version()).u64(reseal.revision());
      write(tape, reseal.envelope());
    } else {
      Mark mark = (Mark) change;
      tape.u8(5).text(name).u8(mark.kind().code()).u8(mark.versions().size());
      mark.versions().forEach(tape::u64);
    }
  }

  private static ValueChange readChange(ByteCursor cursor) {
    int kind = cursor.u8("kind");
    ValueName name = new ValueName(cursor.text("name"));
    return switch (kind) {
      case 1 ->
          new Put(name, readCondition(cursor), ValueCodec.readType(cursor), readBytes(cursor));
      case 2 -> new Delete(name, readCondition(cursor), cursor.flag("with_history"));
      case 3 -> new Undo(name, readCondition(cursor));
      case 4 -> new Reseal(name, cursor.u64("version"), cursor.u64("revision"), readBytes(cursor));
      case 5 ->
          new Mark(
              name,
              Mark.Kind.ofCode(cursor.u8("mark")),
              cursor.list(cursor.u8("count"), each -> each.u64("version")));
      default ->
          throw cursor.malformed(Sentinel.ENTRY_MALFORMED, "Unknown value change kind %02x.", kind);
    };
  }

  private static Condition readCondition(ByteCursor cursor) {
    return new Condition(cursor.u64("condition"));
  }

  private static void write(ByteTape tape, Bytes bytes) {
    tape.u32(bytes.length()).run(bytes);
  }

  private static Bytes readBytes(ByteCursor cursor) {
    return cursor.take(cursor.u32("length"), "bytes");
  }

  private static Command readKeyChange(ByteCursor cursor) {
    int version = readVersion(cursor);
    CreatedAt createdAt = readCreatedAt(cursor, version);
    int subtag = cursor.u8("kind");
    if (subtag == REWRAP && createdAt instanceof CreatedAt.Recorded recorded) {
      return new Rewrap(recorded, cursor.list(cursor.u32("count"), CommandCodec::readKey));
    }
    Rotate.Kind kind =
        Stream.of(Rotate.Kind.values())
            .filter(known -> known.subtag() == subtag)
            .findFirst()
            .orElseThrow(
                () ->
                    cursor.malformed(Sentinel.ENTRY_SUBTAG_UNKNOWN, "Unknown kind %02x.", subtag));
    DekId id = readDekId(cursor);
    Purpose purpose = Purpose.ofCode(cursor.u8("purpose"));
    WrappedKey key = new WrappedKey(id, new WrappedDek(readBytes(cursor)));
    return new Rotate(createdAt, kind, purpose, key, readWriter(cursor, version));
  }

  private static void write(ByteTape tape, WrappedKey key) {
    write(tape.u32(key.id().value()), key.wrapped().bytes());
  }

  private static WrappedKey readKey(ByteCursor cursor) {
    return new WrappedKey(readDekId(cursor), new WrappedDek(readBytes(cursor)));
  }

  private static DekId readDekId(ByteCursor cursor) {
    long dek = cursor.u32("dek_id");
    cursor.require(!DekId.isReserved(dek), Sentinel.KEY_ID_RESERVED, "The command uses key id 0.");
    return new DekId(dek);
  }

  private static int version(Registration writer) {
    return writer.incarnation() instanceof Incarnation.Drawn ? 2 : 1;
  }

  private static void write(ByteTape tape, Registration writer, int version) {
    checkArgument(
        version(writer) == version, "%s cannot be encoded in version %s.", writer, version);
    tape.u32(writer.dek().value()).u64(writer.node().bits()).u16(writer.epoch().value());
    if (writer.incarnation() instanceof Incarnation.Drawn drawn) {
      tape.u64(drawn.high()).u64(drawn.low());
    }
  }

  private static Registration readWriter(ByteCursor cursor, int version) {
    DekId dek = readDekId(cursor);
    long node = cursor.u64("node_id");
    cursor.require(
        !NodeId.isReserved(node), Sentinel.NODE_ID_RESERVED, "The registration uses node id 0.");
    return new Registration(
        dek,
        new NodeId(node),
        new LocalEpoch(cursor.u16("epoch")),
        version == 1
            ? Incarnation.ABSENT
            : new Incarnation.Drawn(cursor.u64("incarnation"), cursor.u64("incarnation")));
  }
}

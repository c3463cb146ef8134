// SPDX-License-Identifier: Apache-2.0
package io.pawl.domain;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.Command.AddMount;
import io.pawl.domain.Command.AutoRotate;
import io.pawl.domain.Command.Bootstrap;
import io.pawl.domain.Command.ChangeLogins;
import io.pawl.domain.Command.ChangeSecretIds;
import io.pawl.domain.Command.ChangeTokens;
import io.pawl.domain.Command.ChangeTransit;
import io.pawl.domain.Command.DeletePolicy;
import io.pawl.domain.Command.Noop;
import io.pawl.domain.Command.PutPolicy;
import io.pawl.domain.Command.Register;
import io.pawl.domain.Command.RemoveMount;
import io.pawl.domain.Command.Retire;
import io.pawl.domain.Command.Rewrap;
import io.pawl.domain.Command.Rotate;
import io.pawl.domain.Command.ScheduleRotation;
import io.pawl.domain.Command.SweepMount;
import io.pawl.domain.Command.TuneMount;
import io.pawl.domain.Command.Upgrade;
import io.pawl.domain.Command.Write;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.key.WrappedDek;
import io.pawl.domain.key.WrappedKey;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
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
 * 01 write      version u8 = 2 | at_ms u64 | settings | changes, see {@link ValueCodec}
 * 03 register   version u8 | writer
 * 04 bootstrap  version u8 | [created_at_ms u64] | dek_id u32 | len u32 | wrapped     for storage
 *                 | dek_id u32 | len u32 | wrapped                                    for raft
 *                 | count u32 | writers
 * 05 rotate     version u8 | [created_at_ms u64] | kind u8 (1, 4, 5) | dek_id u32 | purpose u8
 *                 | len u32 | wrapped | writer
 *    rewrap     version u8 = 2 | created_at_ms u64 | kind u8 = 2
 *                 | count u32 | each: dek_id u32 | len u32 | wrapped
 *    writer     dek_id u32 | node_id u64 | epoch u16 | [incarnation 16]
 * 08 tokens     version u8 = 2 | change, see {@link TokenCodec}
 * 09 noop       version u8 = 2
 * 0a policy     version u8 = 2 | policy, see {@link PolicyCodec}
 * 0b no policy  version u8 = 2 | name_len u16 | name
 * 0c mount      version u8 = 2 | mount, see {@link MountCodec}
 * 0d tune       version u8 = 2 | mount
 * 0e unmount    version u8 = 2 | path_len u16 | path
 * 0f sweep      version u8 = 2 | mount u64 | rows, each: len u32 | key
 * 10 logins     version u8 = 2 | change, see {@link LoginCodec}
 * 11 secret IDs version u8 = 2 | change, see {@link SecretIdCodec}
 * 12 transit    version u8 = 2 | change, see {@link TransitCodec}
 * 13 retire     version u8 = 2 | dek_id u32
 * 14 schedule   version u8 = 2 | period_ms u64
 * 15 automatic  version u8 = 2 | dek_id u32 of the key to replace | rotate, with its opcode
 * 16 upgrade    version u8 = 2 | cluster_version u16 | members, each: id_len u16 | id
 * 17 initialize cluster_version u16, at least 2 | bootstrap, without its opcode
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
  private static final int CHANGE_TOKENS = 0x08;
  private static final int NOOP = 0x09;
  private static final int PUT_POLICY = 0x0a;
  private static final int DELETE_POLICY = 0x0b;
  private static final int ADD_MOUNT = 0x0c;
  private static final int TUNE_MOUNT = 0x0d;
  private static final int REMOVE_MOUNT = 0x0e;
  private static final int SWEEP_MOUNT = 0x0f;
  private static final int CHANGE_LOGINS = 0x10;
  private static final int CHANGE_SECRET_IDS = 0x11;
  private static final int CHANGE_TRANSIT = 0x12;
  private static final int RETIRE = 0x13;
  private static final int SCHEDULE_ROTATION = 0x14;
  private static final int AUTO_ROTATE = 0x15;
  private static final int UPGRADE = 0x16;
  private static final int INITIALIZE = 0x17;
  private static final int REWRAP = 2;

  private CommandCodec() {}

  public static Bytes encode(Command command) {
    ByteWriter out = new ByteWriter();
    if (command instanceof Write write) {
      ValueCodec.write(out.u8(WRITE).u8(2).u64(write.at()), write.defaults());
      write.changes().forEach(change -> ValueCodec.write(out, change));
    } else if (command instanceof Register register) {
      int version = version(register.registration());
      write(out.u8(REGISTER).u8(version), register.registration(), version);
    } else if (command instanceof Bootstrap bootstrap) {
      write(out, bootstrap);
    } else if (command instanceof ChangeTokens tokens) {
      TokenCodec.write(out.u8(CHANGE_TOKENS).u8(2), tokens.change());
    } else if (command instanceof ChangeLogins logins) {
      LoginCodec.write(out.u8(CHANGE_LOGINS).u8(2), logins.change());
    } else if (command instanceof ChangeSecretIds secretIds) {
      SecretIdCodec.write(out.u8(CHANGE_SECRET_IDS).u8(2), secretIds.change());
    } else if (command instanceof ChangeTransit transit) {
      TransitCodec.write(out.u8(CHANGE_TRANSIT).u8(2), transit.change());
    } else if (command instanceof PutPolicy put) {
      PolicyCodec.write(out.u8(PUT_POLICY).u8(2), put.policy());
    } else if (command instanceof DeletePolicy delete) {
      out.u8(DELETE_POLICY).u8(2).string(delete.name().value());
    } else if (command instanceof AddMount add) {
      MountCodec.write(out.u8(ADD_MOUNT).u8(2), add.mount());
    } else if (command instanceof TuneMount tune) {
      MountCodec.write(out.u8(TUNE_MOUNT).u8(2), tune.mount());
    } else if (command instanceof RemoveMount remove) {
      out.u8(REMOVE_MOUNT).u8(2).string(remove.path());
    } else if (command instanceof SweepMount sweep) {
      out.u8(SWEEP_MOUNT).u8(2).u64(sweep.mount());
      sweep.keys().forEach(key -> write(out, key));
    } else if (command instanceof Noop) {
      out.u8(NOOP).u8(2);
    } else if (command instanceof Retire retire) {
      out.u8(RETIRE).u8(2).u32(retire.key().value());
    } else if (command instanceof ScheduleRotation schedule) {
      out.u8(SCHEDULE_ROTATION).u8(2).u64(schedule.period());
    } else if (command instanceof AutoRotate auto) {
      out.u8(AUTO_ROTATE).u8(2).u32(auto.replacing().value()).bytes(encode(auto.rotation()));
    } else if (command instanceof Upgrade upgrade) {
      upgrade.target().writeTo(out.u8(UPGRADE).u8(2));
      upgrade.members().forEach(out::string);
    } else if (command instanceof Rewrap rewrap) {
      writeHeader(out.u8(CHANGE_KEYS), rewrap.createdAt());
      out.u8(REWRAP).u32(rewrap.keys().size());
      rewrap.keys().forEach(key -> write(out, key));
    } else {
      Rotate rotate = (Rotate) command;
      int version = writeHeader(out.u8(CHANGE_KEYS), rotate.createdAt());
      out.u8(rotate.kind().subtag()).u32(rotate.key().id().value()).u8(rotate.purpose().code());
      write(out, rotate.key().wrapped().bytes());
      write(out, rotate.proposer(), version);
    }
    return out.toBytes();
  }

  public static Decoded<Command> decode(Bytes bytes) {
    return Decoded.parse(bytes, Sentinel.ENTRY_MALFORMED, CommandCodec::read);
  }

  private static Command read(ByteReader in) {
    int opcode = in.u8("opcode");
    return switch (opcode) {
      case WRITE -> {
        requireVersion2(in);
        yield new Write(
            in.u64("at_ms"), ValueCodec.readSettings(in), in.listToEnd(ValueCodec::readChange));
      }
      case REGISTER -> {
        // A truncated registration is malformed regardless of its version.
        in.require(in.remaining() >= 15, "A registration must be 15 or 31 bytes long.");
        yield new Register(readWriter(in, readVersion(in)));
      }
      case BOOTSTRAP -> readBootstrap(in, ClusterVersion.INITIAL);
      case INITIALIZE -> {
        ClusterVersion first = ClusterVersion.read(in);
        in.require(
            first.isAfter(ClusterVersion.INITIAL), "The cluster version must be at least 2.");
        yield readBootstrap(in, first);
      }
      case NOOP -> {
        requireVersion2(in);
        yield new Noop();
      }
      case CHANGE_KEYS -> readKeyChange(in);
      case RETIRE -> new Retire(readDekId(requireVersion2(in)));
      case SCHEDULE_ROTATION -> new ScheduleRotation(requireVersion2(in).u64("period_ms"));
      case AUTO_ROTATE -> new AutoRotate(readDekId(requireVersion2(in)), readRotation(in));
      case UPGRADE ->
          new Upgrade(
              ClusterVersion.read(requireVersion2(in)), in.listToEnd(each -> each.string("id")));
      case CHANGE_TOKENS -> new ChangeTokens(TokenCodec.read(requireVersion2(in)));
      case CHANGE_LOGINS -> new ChangeLogins(LoginCodec.read(requireVersion2(in)));
      case CHANGE_SECRET_IDS -> new ChangeSecretIds(SecretIdCodec.read(requireVersion2(in)));
      case CHANGE_TRANSIT -> new ChangeTransit(TransitCodec.read(requireVersion2(in)));
      case PUT_POLICY -> new PutPolicy(PolicyCodec.read(requireVersion2(in)));
      case DELETE_POLICY -> new DeletePolicy(PolicyCodec.readName(requireVersion2(in)));
      case ADD_MOUNT -> new AddMount(MountCodec.read(requireVersion2(in)));
      case TUNE_MOUNT -> new TuneMount(MountCodec.read(requireVersion2(in)));
      case REMOVE_MOUNT -> new RemoveMount(requireVersion2(in).string("path"));
      case SWEEP_MOUNT ->
          new SweepMount(requireVersion2(in).u64("mount"), in.listToEnd(CommandCodec::readBytes));
      default -> throw in.malformed(Sentinel.ENTRY_OPCODE_UNKNOWN, "Unknown opcode %02x.", opcode);
    };
  }

  private static void write(ByteWriter out, Bootstrap bootstrap) {
    if (bootstrap.clusterVersion().equals(ClusterVersion.INITIAL)) {
      out.u8(BOOTSTRAP);
    } else {
      bootstrap.clusterVersion().writeTo(out.u8(INITIALIZE));
    }
    int version = writeHeader(out, bootstrap.createdAt());
    write(out, bootstrap.storage());
    write(out, bootstrap.raft());
    out.u32(bootstrap.cohort().size());
    bootstrap.cohort().forEach(writer -> write(out, writer, version));
  }

  private static Bootstrap readBootstrap(ByteReader in, ClusterVersion clusterVersion) {
    int version = readVersion(in);
    return new Bootstrap(
        readCreatedAt(in, version),
        readKey(in),
        readKey(in),
        in.list(in.u32("count"), each -> readWriter(each, version)),
        clusterVersion);
  }

  /** Writes the format version and the time, and returns the version that it chose. */
  private static int writeHeader(ByteWriter out, CreatedAt createdAt) {
    if (createdAt instanceof CreatedAt.Recorded recorded) {
      out.u8(2).u64(recorded.unixMillis());
      return 2;
    }
    out.u8(1);
    return 1;
  }

  private static int readVersion(ByteReader in) {
    int version = in.u8("version");
    in.require(
        version == 1 || version == 2,
        Sentinel.ENTRY_VERSION_UNKNOWN,
        "Unknown version %02x.",
        version);
    return version;
  }

  private static ByteReader requireVersion2(ByteReader in) {
    in.require(
        readVersion(in) == 2,
        Sentinel.ENTRY_VERSION_UNKNOWN,
        "This command does not exist in version 1.");
    return in;
  }

  private static CreatedAt readCreatedAt(ByteReader in, int version) {
    return version == 1 ? CreatedAt.UNRECORDED : new CreatedAt.Recorded(in.u64("created_at_ms"));
  }

  static void write(ByteWriter out, Bytes bytes) {
    out.u32(bytes.length()).bytes(bytes);
  }

  static Bytes readBytes(ByteReader in) {
    return in.bytes(in.u32("length"), "bytes");
  }

  private static Rotate readRotation(ByteReader in) {
    if (in.u8("opcode") == CHANGE_KEYS && readKeyChange(in) instanceof Rotate rotation) {
      return rotation;
    }
    throw in.malformed(Sentinel.ENTRY_MALFORMED, "Expected a rotation.");
  }

  private static Command readKeyChange(ByteReader in) {
    int version = readVersion(in);
    CreatedAt createdAt = readCreatedAt(in, version);
    int subtag = in.u8("kind");
    if (subtag == REWRAP && createdAt instanceof CreatedAt.Recorded recorded) {
      return new Rewrap(recorded, in.list(in.u32("count"), CommandCodec::readKey));
    }
    Rotate.Kind kind =
        Stream.of(Rotate.Kind.values())
            .filter(candidate -> candidate.subtag() == subtag)
            .findFirst()
            .orElseThrow(
                () -> in.malformed(Sentinel.ENTRY_SUBTAG_UNKNOWN, "Unknown kind %02x.", subtag));
    DekId id = readDekId(in);
    Purpose purpose = Purpose.ofCode(in.u8("purpose"));
    WrappedKey key = new WrappedKey(id, new WrappedDek(readBytes(in)));
    return new Rotate(createdAt, kind, purpose, key, readWriter(in, version));
  }

  private static void write(ByteWriter out, WrappedKey key) {
    write(out.u32(key.id().value()), key.wrapped().bytes());
  }

  private static WrappedKey readKey(ByteReader in) {
    return new WrappedKey(readDekId(in), new WrappedDek(readBytes(in)));
  }

  private static DekId readDekId(ByteReader in) {
    long dek = in.u32("dek_id");
    in.require(!DekId.isReserved(dek), Sentinel.KEY_ID_RESERVED, "The command uses key id 0.");
    return new DekId(dek);
  }

  private static int version(Registration writer) {
    return writer.incarnation() instanceof Incarnation.Present ? 2 : 1;
  }

  private static void write(ByteWriter out, Registration writer, int version) {
    checkArgument(
        version(writer) == version, "%s cannot be encoded in version %s.", writer, version);
    out.u32(writer.dek().value()).u64(writer.node().bits()).u16(writer.epoch().value());
    if (writer.incarnation() instanceof Incarnation.Present incarnation) {
      out.u64(incarnation.high()).u64(incarnation.low());
    }
  }

  private static Registration readWriter(ByteReader in, int version) {
    DekId dek = readDekId(in);
    long node = in.u64("node_id");
    in.require(
        !NodeId.isReserved(node), Sentinel.NODE_ID_RESERVED, "The registration uses node id 0.");
    return new Registration(
        dek,
        new NodeId(node),
        new LocalEpoch(in.u16("epoch")),
        version == 1
            ? Incarnation.ABSENT
            : new Incarnation.Present(in.u64("incarnation"), in.u64("incarnation")));
  }
}

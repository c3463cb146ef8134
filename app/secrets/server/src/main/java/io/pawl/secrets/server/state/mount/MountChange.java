// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.state.mount;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.CommandHeader;
import io.pawl.domain.machine.CommandTransaction;
import io.pawl.domain.machine.Priority;
import io.pawl.domain.machine.Refusal;
import io.pawl.domain.machine.Slices;
import io.pawl.domain.machine.State;
import io.pawl.domain.machine.StoredResult;
import io.pawl.domain.wire.ByteReader;
import io.pawl.domain.wire.ByteWriter;
import io.pawl.domain.wire.Bytes;
import io.pawl.secrets.server.state.AccessRefusal;
import io.pawl.secrets.server.state.Revocation;
import io.pawl.secrets.server.state.Rules;
import java.util.List;
import java.util.Optional;

/**
 * A change to the mounts. A request that relied on the old mount cannot take effect after it. In
 * particular, a removed mount gains no more data.
 *
 * <pre>
 * 0c add      version u8 = 2 | mount, see {@link MountCodec}
 * 0d tune     version u8 = 2 | mount
 * 0e remove   version u8 = 2 | path_len u16 | path
 * 0f sweep    version u8 = 2 | mount u64 | rows, each: len u32 | key
 * </pre>
 */
public sealed interface MountChange extends Command {

  /** Adds a mount. Its id is replaced with the revision of this command. */
  record Add(Mount mount) implements MountChange {
    public static final int OPCODE = 0x0c;

    @Override
    public StoredResult decide(CommandTransaction tx) {
      if (MountTable.covering(tx, mount.path()).isPresent()
          || MountTable.countBelow(tx, mount.path()) > 0) {
        return Refusal.named(AccessRefusal.MOUNT_PATH_IN_USE, mount.path());
      }
      if (MountTable.countBelow(tx, "") >= MountTable.MAX_MOUNTS) {
        return Refusal.of(AccessRefusal.MOUNTS_FULL, MountTable.MAX_MOUNTS);
      }
      MountTable.add(tx, new Mount(mount.path(), tx.newRevision(), mount.type(), mount.settings()));
      Rules.changed(tx);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      MountCodec.write(CommandHeader.write(out, OPCODE), mount);
    }
  }

  /** Replaces the settings of a mount, and may upgrade it to a later version of its type. */
  record Tune(Mount mount) implements MountChange {
    public static final int OPCODE = 0x0d;

    @Override
    public StoredResult decide(CommandTransaction tx) {
      Optional<Mount> current =
          mount.type().equals(MountType.TOKEN)
              ? Optional.of(TokenMount.get(tx))
                  .filter(builtIn -> builtIn.with(mount.settings()).equals(mount))
              : MountTable.get(tx, mount.path(), mount.id());
      if (current.isEmpty()) {
        return Refusal.named(AccessRefusal.MOUNT_UNKNOWN, mount.path());
      }
      if (!current.get().type().canBecome(mount.type())) {
        return Refusal.named(AccessRefusal.MOUNT_TYPE_FIXED, mount.path());
      }
      MountTable.replace(tx, mount);
      Rules.changed(tx);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      MountCodec.write(CommandHeader.write(out, OPCODE), mount);
    }
  }

  /** Removes a mount, if it exists. Its data is unreachable at once, and is swept later. */
  record Remove(String path) implements MountChange, Revocation {
    public static final int OPCODE = 0x0e;

    @Override
    public StoredResult decide(CommandTransaction tx) {
      MountTable.get(tx, path).ifPresent(mount -> MountTable.remove(tx, mount));
      Rules.changed(tx);
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).string(path);
    }

    @Override
    public boolean revokesSomethingIn(State state) {
      return MountTable.get(state, path).isPresent();
    }
  }

  /**
   * Deletes some of the data of a removed mount.
   *
   * @param keys of its rows; empty once none are left, which ends the sweep
   */
  record Sweep(long mount, List<Bytes> keys) implements MountChange {
    public static final int OPCODE = 0x0f;

    public static final int MAX_KEYS = 100;
    private static final int WEIGHT_PER_KEY = 1 << 10;

    public Sweep {
      keys = List.copyOf(keys);
      checkArgument(keys.size() <= MAX_KEYS, "A sweep must not exceed %s rows.", MAX_KEYS);
    }

    /** The next sweep, or empty if every removed mount has been swept. Scans the store. */
    public static Optional<Sweep> next(State state) {
      return MountTable.firstRemoved(state)
          .map(id -> new Sweep(id, MountTable.firstKeysOf(state, id, MAX_KEYS)));
    }

    @Override
    public StoredResult decide(CommandTransaction tx) {
      if (MountTable.awaitsSweep(tx, mount)) {
        for (Bytes key : keys) {
          MountData.of(tx.slices(), mount, key).orElseThrow().purge().accept(tx, key);
        }
        if (keys.isEmpty()) {
          MountTable.markSwept(tx, mount);
        }
      }
      return tx.done();
    }

    @Override
    public void writeTo(ByteWriter out) {
      CommandHeader.write(out, OPCODE).u64(mount);
      keys.forEach(out::blob);
    }

    public static Sweep read(ByteReader in, Slices slices) {
      long mount = in.u64("mount");
      List<Bytes> keys = in.listToEnd(each -> each.blob("key"));
      in.require(
          keys.stream().allMatch(key -> MountData.of(slices, mount, key).isPresent()),
          "A sweep must only name rows of its mount.");
      return new Sweep(mount, keys);
    }

    @Override
    public Priority priority() {
      return Priority.SWEEP;
    }

    @Override
    public int applyWeight() {
      return WEIGHT_PER_KEY * keys.size();
    }
  }
}

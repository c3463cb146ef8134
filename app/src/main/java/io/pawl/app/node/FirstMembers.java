// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.node;

import static com.google.common.base.Preconditions.checkArgument;

import io.pawl.app.Features;
import io.pawl.app.api.DiskSpace;
import io.pawl.app.infra.DiskFaults;
import io.pawl.app.replica.StoreApplier;
import io.pawl.app.replica.UnwrappedKeys;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.State;
import io.pawl.domain.registry.KeyTable;
import io.pawl.domain.seal.Keystore;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.WriterRegistryStore;
import io.pawl.ports.error.StoreError;
import io.pawl.ports.support.OwnerOnly;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;

/**
 * Creates the files of a new cluster's first member: from a backup to a seed, and from that to a
 * store and a log.
 */
record FirstMembers(NodeResources node) {
  /** Binds the key of a scratch store to an id that no cluster has. */
  private static final ClusterId NO_CLUSTER = new ClusterId(0, 0);

  MemberIdentity allocate() {
    long random = node.environment().entropy().nextBytes(Long.BYTES).getLong();
    return node.directory()
        .allocateMember(ClusterId.initializedBy(node.settings().name().value(), random), true);
  }

  void writeChunk(long offset, Bytes chunk) {
    Path file = node.directory().source();
    try (FileChannel backup =
        FileChannel.open(
            file,
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS),
            OwnerOnly.fileAttributes(file))) {
      checkArgument(
          offset >= 0 && offset <= backup.size(),
          "Invalid offset %s. The next chunk starts at %s.",
          offset,
          backup.size());
      backup.truncate(offset);
      DiskSpace space = node.diskSpace();
      if (space.isBelowReserve()) {
        backup.truncate(0);
        throw StoreError.DISK_SPACE_LOW.fault(
            "The backup does not fit: this node has %s bytes of free disk space and reserves %s.",
            space.free(), space.reserve());
      }
      Channels.newOutputStream(backup.position(offset)).write(chunk.toArray());
    } catch (IOException e) {
      throw DiskFaults.unavailable(file, e);
    }
  }

  /**
   * Turns the uploaded or locally written backup into the first snapshot of a new cluster. This
   * uses a scratch store: if the dropped tokens had ever been rows of the member's own, someone
   * with access to the disk could put them back.
   *
   * @param amendments see {@link StoreApplier#restore}
   */
  void writeSeed(MemberIdentity first, boolean keepTokens, List<Command> amendments) {
    ClusterId cluster = first.clusterId();
    Path file = node.directory().source();
    MemberIdentity scratch = node.directory().allocateMember(NO_CLUSTER, false);
    try (WriterRegistryStore store = node.openStore(scratch);
        UnwrappedKeys keys = new UnwrappedKeys(node.kek(), new Keystore(cluster))) {
      State state = Features.CATALOG.state(store);
      StoreApplier applier = new StoreApplier(Features.CATALOG, cluster, store, keys::find);
      applier.restore(file, keepTokens, amendments, () -> node.keyGenerator(keys).bootstrap(state));
      keys.load(KeyTable.ring(state).orElseThrow());
      var unused = applier.writeSnapshot(file);
    } finally {
      node.directory().discard(scratch);
    }
    node.directory().filesOf(first).moveToSeed(file);
  }

  /**
   * Builds a member's store and log from its seed, which stays unchanged so that this can be
   * repeated.
   */
  void build(MemberIdentity first) {
    MemberFiles files = node.directory().filesOf(first);
    files.resetToSeed(node.engine());
    try (WriterRegistryStore store = node.openStore(first)) {
      StoreApplier applier =
          new StoreApplier(Features.CATALOG, first.clusterId(), store, node.kek()::unwrap);
      applier.readSnapshot(files.seed());
      node.directory().logOf(first).createAfter(applier);
    }
  }
}

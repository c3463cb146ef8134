// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.creation;

import io.pawl.core.internal.node.directory.DataDirectory;
import io.pawl.core.internal.node.directory.StoredIdentity;
import io.pawl.core.internal.node.keys.CachingKek;
import io.pawl.core.internal.node.lifecycle.MemberIdentity;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.domain.fault.ClusterError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Faults;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.RequestError;
import io.pawl.domain.fault.StoreError;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DatabaseId;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.support.SystemEntropy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes a database of one member into a directory that has none, without starting a node.
///
/// The database exists once its manifest does, and the manifest is written last. Until then, all
/// files belong to disposable members, which the next attempt deletes.
public final class NewDatabase {
  private static final Logger LOG = LoggerFactory.getLogger(NewDatabase.class);

  private final NodeSettings settings;

  public NewDatabase(NodeSettings settings) {
    this.settings = settings;
  }

  /// Creates an empty database, which generates its data keys when it first starts.
  public DatabaseId create() {
    return write(FirstMembers::empty);
  }

  /// Creates a database that has the state of a backup, and a new ID.
  public DatabaseId restore(Path backup) {
    Path file = readableFile(backup);
    try {
      return write(members -> members.fromBackup(file, ClusterId::succeededBy));
    } catch (Fault fault) {
      // The usual remedy is to restart the node, which would find no database.
      throw fault.sentinel().isAnyOf(StoreError.STORE_UNAVAILABLE, LogError.LOG_FAILED)
          ? Faults.withRemedy(
              fault,
              "Check the disk, its free space and the file permissions, then repeat the restore.")
          : fault;
    }
  }

  /// Resolves links, because backups are opened without following them.
  private static Path readableFile(Path backup) {
    if (!Files.isRegularFile(backup) || !Files.isReadable(backup)) {
      throw RequestError.FILE_UNREADABLE.fault("%s is not a readable file.", backup);
    }
    try {
      return backup.toRealPath();
    } catch (IOException e) {
      throw RequestError.FILE_UNREADABLE.fault(e, "%s: %s.", backup, e);
    }
  }

  private DatabaseId write(Function<FirstMembers, MemberIdentity> firstMember) {
    settings.checkEngines();
    try (ResourceStack resources = new ResourceStack()) {
      Kek kek = resources.add(new CachingKek(settings.kek().get()));
      DataDirectory directory =
          resources.add(DataDirectory.open(settings, this::requireNoDatabase));
      directory.members().deleteDisposable();
      FirstMembers members = new FirstMembers(settings, directory, kek, new SystemEntropy());
      MemberIdentity first = firstMember.apply(members);
      directory.version().raiseTo(ClusterVersion.SUPPORTED);
      directory.members().adopt(first);
      DatabaseId id = first.clusterId().database();
      LOG.info("Wrote database {} to {}.", id, settings.data());
      return id;
    }
  }

  private void requireNoDatabase(StoredIdentity stored) {
    if (stored.database().isPresent()) {
      throw ClusterError.ALREADY_INITIALIZED.fault(
          "Nothing was changed, because %s already holds database %s.",
          settings.data(), stored.database().get());
    }
    stored.requireNoUnrecordedMember();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.node.directory;

import static io.pawl.core.internal.node.directory.MemberFiles.deleteTree;

import com.google.common.io.MoreFiles;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.store.WriterRegistryStore.Engine;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/// The record of the members that Pawl has created in a data directory, and of those that it may
/// delete.
///
/// A member's files are no proof that they may be deleted, and neither is their absence from the
/// manifest: an operator may have copied them here. A member is *disposable* only until it is first
/// confirmed, and again once this directory's manifest has replaced it.
record CreatedMembers(Layout layout, Engine engine) {

  List<String> ids() throws IOException {
    return MoreFiles.listFiles(layout.created()).stream()
        .map(marker -> String.valueOf(marker.getFileName()))
        .toList();
  }

  MemberFiles filesOf(String id) {
    return new MemberFiles(layout, id, engine);
  }

  /// Records a new, disposable member, and returns its fingerprint. Call this before creating its
  /// files, so that a crash cannot leave unrecorded ones.
  String add(String id) throws IOException {
    markDisposable(id);
    deleteTree(layout.scratch());
    String fingerprint = layout.marker(id).create(Files.createDirectory(layout.scratch()));
    deleteTree(layout.scratch());
    return fingerprint;
  }

  /// Makes a member disposable, unless it has been disowned.
  void release(String id) throws IOException {
    if (Files.exists(layout.marker(id).file())) {
      markDisposable(id);
    }
  }

  private void markDisposable(String id) throws IOException {
    DurableFile.createDirectories(layout.disposable());
    if (Files.notExists(disposableFile(id), LinkOption.NOFOLLOW_LINKS)) {
      DurableFile.create(disposableFile(id), Bytes.EMPTY);
    }
  }

  private Path disposableFile(String id) {
    return layout.disposable().resolve(id);
  }

  /// Deletes the disposable members, except for the given ones, which stop being disposable.
  void deleteDisposable(Set<String> kept) throws IOException {
    if (Files.notExists(layout.disposable())) {
      return;
    }
    for (Path file : MoreFiles.listFiles(layout.disposable())) {
      String id = String.valueOf(file.getFileName());
      if (kept.contains(id)) {
        Files.delete(disposableFile(id));
      } else {
        delete(id);
      }
    }
  }

  /// Keeps the member disposable until the end, so that an interrupted deletion is finished later.
  void delete(String id) throws IOException {
    filesOf(id).delete();
    Files.deleteIfExists(layout.marker(id).file());
    Files.deleteIfExists(disposableFile(id));
  }

  /// Forgets a member, whose files then belong to the operator.
  void disown(String id) throws IOException {
    Files.deleteIfExists(disposableFile(id));
    Files.deleteIfExists(layout.marker(id).file());
  }

  /// Removes others' access, which a copy or Kubernetes' fsGroup may have added.
  void restrictToOwner() throws IOException {
    for (String id : ids()) {
      FileSystemChecks.restrictToOwner(layout.member(id));
    }
  }
}

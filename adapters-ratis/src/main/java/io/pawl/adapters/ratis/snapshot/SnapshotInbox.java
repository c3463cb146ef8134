// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.snapshot;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.MoreCollectors;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pawl.ports.support.DurableFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.util.MD5FileUtil;

/// The temporary files of incoming snapshots. Ratis writes each transfer to a directory of its own,
/// `tmp/snapshot-ID`, and `PartialSnapshotPatch` ensures that there is at most one.
///
/// @param groupDirectory the Raft group's storage directory
public record SnapshotInbox(Path groupDirectory) {

  /// Returns a decoy that Ratis is given as the member's snapshot directory. When a transfer
  /// completes, Ratis replaces that directory with the transfer's, in two renames without a sync,
  /// and deletes the old one. By then, [SnapshotDirectory#publishReceived] has already moved the
  /// snapshot to the real directory.
  ///
  /// The decoy is named like a transfer, so [#clear] deletes it too.
  Path decoyDirectory() {
    return root().resolve("snapshot-replaced");
  }

  /// Returns the snapshot whose last chunk Ratis has just written, with its verified digest.
  FileInfo received() throws IOException {
    Path file = snapshotFiles().stream().collect(MoreCollectors.onlyElement());
    return new FileInfo(file, MD5FileUtil.readStoredMd5ForFile(file.toFile()));
  }

  /// Syncs the chunks that have been written so far.
  public void sync() throws IOException {
    for (Path file : snapshotFiles()) {
      DurableFile.sync(file);
    }
  }

  /// Deletes what transfers have left behind.
  public void clear() throws IOException {
    for (Path leftover : transfers()) {
      MoreFiles.deleteRecursively(leftover, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  private Path root() {
    return groupDirectory.resolve("tmp");
  }

  private List<Path> transfers() throws IOException {
    return list(root(), "snapshot-*");
  }

  /// Lists the files of all transfers, without the digests that Ratis stores beside them.
  private List<Path> snapshotFiles() throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path transfer : transfers()) {
      files.addAll(list(transfer, "*"));
    }
    files.removeIf(file -> file.toString().endsWith(MD5FileUtil.MD5_SUFFIX));
    return files;
  }

  private static List<Path> list(Path directory, String glob) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
      return ImmutableList.copyOf(entries);
    }
  }
}

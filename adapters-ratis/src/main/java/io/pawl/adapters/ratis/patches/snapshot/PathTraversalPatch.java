// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.snapshot;

import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;

/// Keeps a peer from choosing where a snapshot's chunks are written. Ratis writes them to
/// `tmp/snapshot-ID/NAME`, and takes both the ID and the name from the request. It checks that the
/// name stays within that directory, but not that the ID stays within `tmp`. A peer could therefore
/// overwrite any file that the process may write, such as its configuration or its code, and so
/// obtain the KEK.
///
/// This patch accepts only what a member sends: a UUID as the ID, and the name that follows from
/// the term and index of the snapshot's last entry.
public final class PathTraversalPatch {
  private static final Pattern UUID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  private PathTraversalPatch() {}

  /// Whether a chunk may be passed to Ratis.
  public static boolean hasExpectedPath(SnapshotChunkProto chunk) {
    String expected = fileNameOf(chunk.getTermIndex());
    return UUID.matcher(chunk.getRequestId()).matches()
        && chunk.getFileChunksList().stream().allMatch(file -> file.getFilename().equals(expected));
  }

  /// Returns the name under which a member sends the snapshot that ends at `last`.
  static String fileNameOf(TermIndexProto last) {
    return RaftStorageDirectory.STATE_MACHINE_DIR_NAME
        + "/"
        + SimpleStateMachineStorage.getSnapshotFileName(last.getTerm(), last.getIndex());
  }
}

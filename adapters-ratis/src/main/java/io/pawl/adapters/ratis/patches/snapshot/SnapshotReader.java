// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patches.snapshot;

import io.pawl.adapters.ratis.patches.log.CorruptSourcePatch;
import io.pawl.ports.support.SectorReader;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.util.UUID;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.MD5FileUtil;

/// Splits a snapshot into the chunks of one transfer, and verifies it along the way. A follower
/// installs nothing without the last chunk, which is withheld unless the whole file was intact.
final class SnapshotReader implements Closeable {
  private final String transferId = UUID.randomUUID().toString();
  private final MessageDigest digest = MD5FileUtil.newMD5();
  private final SnapshotInfo snapshot;
  private final FileInfo file;
  private final int chunkSize;
  private final CorruptSourcePatch corruptSource;
  private final SectorReader in;
  private int chunkIndex;
  private long offset;

  SnapshotReader(SnapshotInfo snapshot, int chunkSize, CorruptSourcePatch corruptSource)
      throws IOException {
    this.snapshot = snapshot;
    this.file = snapshot.getFiles().getFirst();
    this.chunkSize = chunkSize;
    this.corruptSource = corruptSource;
    try {
      this.in = SectorReader.open(file.getPath());
    } catch (NoSuchFileException e) {
      corruptSource.onSnapshotMissing(snapshot);
      throw e;
    }
  }

  /// Returns the next chunk. The last one is marked as done.
  ///
  /// @throws io.pawl.domain.fault.Fault `SNAPSHOT_MALFORMED` if the file has changed
  SnapshotChunkProto next() throws IOException {
    byte[] data = new byte[(int) Math.min(chunkSize, file.getFileSize() - offset)];
    boolean isTruncated = in.readNBytes(data, 0, data.length) < data.length;
    boolean isLast = offset + data.length == file.getFileSize();
    digest.update(data);
    if (isTruncated || in.hasBadSectorSince(offset) || (isLast && !hasExpectedDigest())) {
      throw corruptSource.onSnapshotChanged(file.getPath());
    }
    TermIndexProto lastEntry = snapshot.getTermIndex().toProto();
    SnapshotChunkProto chunk =
        SnapshotChunkProto.newBuilder()
            .setRequestId(transferId)
            .setRequestIndex(chunkIndex)
            .setTermIndex(lastEntry)
            .setTotalSize(file.getFileSize())
            .setDone(isLast)
            .addFileChunks(
                FileChunkProto.newBuilder()
                    .setFilename(PathTraversalPatch.fileNameOf(lastEntry))
                    .setFileDigest(ByteString.copyFrom(file.getFileDigest().getDigest()))
                    .setChunkIndex(chunkIndex)
                    .setOffset(offset)
                    .setData(UnsafeByteOperations.unsafeWrap(data))
                    .setDone(isLast))
            .build();
    chunkIndex++;
    offset += data.length;
    return chunk;
  }

  /// Call this once, after the whole file has been read.
  private boolean hasExpectedDigest() {
    return MD5Hash.newInstance(digest.digest()).equals(file.getFileDigest());
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}

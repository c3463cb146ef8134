// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patched;

import java.util.Iterator;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * Iterates over the requests that transfer a snapshot, using a bounded amount of memory.
 *
 * <p>Ratis retains each request for 24 seconds, even once it is acknowledged, in case it has to
 * report a timeout. A leader can send a gigabyte in that time and run out of memory. This class
 * therefore copies the chunks into a ring of reusable buffers. Reuse is safe because Ratis keeps at
 * most {@code maxInFlight} requests in flight, so all older chunks have been delivered.
 */
final class SnapshotRequests implements Iterator<InstallSnapshotRequestProto> {
  private final Iterator<InstallSnapshotRequestProto> requests;
  private final byte[][] buffers;
  private int count;

  SnapshotRequests(Iterator<InstallSnapshotRequestProto> requests, int maxInFlight) {
    this.requests = requests;
    // One extra, because Ratis builds the next request before it waits for a reply.
    this.buffers = new byte[maxInFlight + 1][0];
  }

  @Override
  public boolean hasNext() {
    return requests.hasNext();
  }

  @Override
  public InstallSnapshotRequestProto next() {
    InstallSnapshotRequestProto request = requests.next();
    SnapshotChunkProto.Builder chunk = request.getSnapshotChunk().toBuilder();
    FileChunkProto.Builder fileChunk = chunk.getFileChunks(0).toBuilder();
    fileChunk.setData(copyToNextBuffer(fileChunk.getData()));
    return request.toBuilder().setSnapshotChunk(chunk.setFileChunks(0, fileChunk)).build();
  }

  private ByteString copyToNextBuffer(ByteString content) {
    int slot = count++ % buffers.length;
    if (buffers[slot].length < content.size()) {
      buffers[slot] = new byte[content.size()];
    }
    content.copyTo(buffers[slot], 0);
    return UnsafeByteOperations.unsafeWrap(buffers[slot], 0, content.size());
  }
}

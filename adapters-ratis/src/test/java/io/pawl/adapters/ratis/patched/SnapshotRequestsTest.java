// SPDX-License-Identifier: Apache-2.0
package io.pawl.adapters.ratis.patched;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

final class SnapshotRequestsTest {
  private static final int LENGTH = 1 << 20;
  private static final int MAX_IN_FLIGHT = 8;

  @Test
  void only_requests_in_flight_use_memory() {
    int count = (int) (2 * Runtime.getRuntime().maxMemory() / LENGTH);
    SnapshotRequests requests =
        new SnapshotRequests(
            IntStream.range(0, count).mapToObj(SnapshotRequestsTest::request).iterator(),
            MAX_IN_FLIGHT);

    // Retain every request, as Ratis does. Without buffer reuse they would need more than the whole
    // heap.
    List<InstallSnapshotRequestProto> retained = new ArrayList<>();
    while (requests.hasNext()) {
      retained.add(requests.next());
      int oldest = Math.max(0, retained.size() - 1 - MAX_IN_FLIGHT);
      assertThat(retained.get(oldest)).isEqualTo(request(oldest));
    }

    assertThat(retained).hasSize(count);
  }

  private static InstallSnapshotRequestProto request(int number) {
    byte[] content = new byte[number % 2 == 0 ? LENGTH : LENGTH / 2];
    content[number % content.length] = 1;
    return InstallSnapshotRequestProto.newBuilder()
        .setSnapshotChunk(
            SnapshotChunkProto.newBuilder()
                .setRequestIndex(number)
                .addFileChunks(
                    FileChunkProto.newBuilder()
                        .setChunkIndex(number)
                        .setData(ByteString.copyFrom(content))))
        .build();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.registry;

import io.pawl.domain.key.ClusterId;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeId;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.registry.Registration;
import io.pawl.ports.log.Applier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// Values that the tests share.
final class Fixtures {
  static final ClusterId CLUSTER = new ClusterId(1, 2);
  static final ClusterKey KEY = new ClusterKey(CLUSTER, new byte[32]);

  /// The hash of this name has the same low 16 bits as that of "alpha".
  static final String IN_THE_SLOT_OF_ALPHA = "beta-40308";

  /// Lies above the ports of the other modules' tests, and below those that the system assigns.
  private static final AtomicInteger NEXT_PORT =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(32_000, 32_700));

  private Fixtures() {}

  static Registration registration(String writer, int epoch, long incarnation) {
    return new Registration(
        ClusterKey.ID,
        NodeId.of(new NodeName(writer)),
        new LocalEpoch(epoch),
        new Incarnation(0, incarnation));
  }

  static Applier.Entry entry(long index, Command... commands) {
    List<Proposal> proposals =
        Stream.of(commands).map(command -> new Proposal(new RequestId(0, index), command)).toList();
    return new Applier.Entry(new LogPosition(1, index), proposals);
  }

  static Cluster newCluster(Path home) throws IOException {
    return Cluster.create(home, List.of(freePort(), freePort(), freePort()));
  }

  private static int freePort() {
    int port = NEXT_PORT.incrementAndGet();
    try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return port;
    } catch (IOException _) {
      return freePort();
    }
  }
}

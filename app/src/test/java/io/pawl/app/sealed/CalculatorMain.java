// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.sealed;

import com.google.common.base.Splitter;
import io.pawl.adapters.ratis.sealed.SealedLog;
import io.pawl.app.client.PawlClient;
import io.pawl.app.kek.KekSource;
import io.pawl.app.vault.LogVault;
import io.pawl.ports.Kek;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.TimeDuration;

/**
 * Runs one member of the calculator until it is killed.
 *
 * <p>Arguments: {@code NAME PORT,... DIRECTORY MODE PAWL_URL KEK_FILE}
 */
final class CalculatorMain {
  private static final UUID GROUP = new UUID(7, 7);

  private CalculatorMain() {}

  public static void main(String[] arguments) throws IOException {
    String name = arguments[0];
    Path directory = Path.of(arguments[2]);
    String url = arguments[4];
    Path kekFile = Path.of(arguments[5]);
    PawlClient pawl = PawlClient.connect(url);
    Kek kek = new KekSource.InFile(kekFile).open();
    LogVault vault = LogVault.open(pawl, "calculator-" + name, kek, directory.resolve("keys"));
    RaftGroup group =
        group(Splitter.on(',').splitToStream(arguments[1]).map(Integer::valueOf).toList());
    RaftServer.newBuilder()
        .setServerId(RaftPeer.newBuilder().setId(name).build().getId())
        .setGroup(group)
        .setProperties(properties(group, name, directory))
        .setStateMachine(new SealedCalculator(vault, SealedLog.Mode.valueOf(arguments[3])))
        .setOption(RaftStorage.StartupOption.RECOVER)
        .build()
        .start();
  }

  /** Returns a group with one member per port, named n0, n1 and so on. */
  static RaftGroup group(List<Integer> ports) {
    return RaftGroup.valueOf(
        RaftGroupId.valueOf(GROUP),
        IntStream.range(0, ports.size())
            .mapToObj(
                i ->
                    RaftPeer.newBuilder()
                        .setId("n" + i)
                        .setAddress("127.0.0.1:" + ports.get(i))
                        .build())
            .toList());
  }

  private static RaftProperties properties(RaftGroup group, String name, Path directory) {
    RaftProperties properties = new RaftProperties();
    String address = group.getPeer(RaftPeer.newBuilder().setId(name).build().getId()).getAddress();
    GrpcConfigKeys.Server.setPort(
        properties, Integer.parseInt(address.substring(address.indexOf(':') + 1)));
    RaftServerConfigKeys.setStorageDir(properties, List.of(directory.resolve("ratis").toFile()));
    RaftServerConfigKeys.Rpc.setTimeoutMin(
        properties, TimeDuration.valueOf(500, TimeUnit.MILLISECONDS));
    RaftServerConfigKeys.Rpc.setTimeoutMax(
        properties, TimeDuration.valueOf(1000, TimeUnit.MILLISECONDS));
    // Purge the log after every snapshot.
    RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    return properties;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.clients;

import static io.pawl.ports.testkit.Deadline.await;

import io.pawl.app.cli.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * Routes between network namespaces, and resolves their names through a hosts file. An address is
 * never reused, and packets for one that is gone are dropped silently, which is the worst case for
 * a peer that still uses it. The namespaces disappear with their processes.
 */
final class PodNetwork implements AutoCloseable {
  private final Shell shell;
  private final Shell.Job router;
  private final Map<String, String> addresses = new TreeMap<>();
  private int lastHost = 1;

  PodNetwork(Shell shell) throws IOException {
    this.shell = shell;
    writeHostsFile();
    router =
        shell.start(
            """
            exec unshare --net sh -ec '
              ip link set lo up
              ip address add 10.0.0.1/32 dev lo
              ip route add blackhole default
              echo 1 > /proc/sys/net/ipv4/ip_forward
              echo routing
              exec sleep 900'
            """);
    await(router::output, () -> router.output().contains("routing"));
  }

  String allocateAddress() {
    return "10.0.0." + ++lastHost;
  }

  /** Returns the commands that connect the network namespace in which they run. */
  String connect(String address) {
    return """
        ip link set lo up
        ip link add eth0 type veth peer name to%1$s netns %2$d
        ip address add %1$s peer 10.0.0.1 dev eth0
        ip link set eth0 up
        ip route add default via 10.0.0.1
        %3$s ip link set to%1$s up
        %3$s ip route add %1$s dev to%1$s
        """
        .formatted(address, router.process().pid(), enter());
  }

  void disconnect(String address) {
    shell.run(enter() + " ip link delete to" + address);
  }

  /** Returns a prefix that runs a command on the router, from where it reaches every pod. */
  String enter() {
    return "nsenter --net --target " + router.process().pid();
  }

  Path hostsFile() {
    return shell.home().resolve("hosts");
  }

  void publish(String name, String address) throws IOException {
    addresses.put(name, address);
    writeHostsFile();
  }

  void withdraw(String name) throws IOException {
    addresses.remove(name);
    writeHostsFile();
  }

  private void writeHostsFile() throws IOException {
    StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
    addresses.forEach((name, address) -> hosts.append(address + " " + name + "\n"));
    Files.writeString(hostsFile(), hosts);
  }

  @Override
  public void close() {
    router.close();
  }
}

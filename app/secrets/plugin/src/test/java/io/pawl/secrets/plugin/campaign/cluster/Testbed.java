// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign.cluster;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.harness.Network;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.GoldenFiles;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/** A {@link TestCluster} whose nodes each run on a {@link Machine}. */
public final class Testbed implements AutoCloseable {
  private static final List<String> JVM_OPTIONS =
      List.of("-Xmn48m", "-XX:+ExitOnOutOfMemoryError", Machine.DISABLE_ATTACH);

  private final Path directory;
  private final TestCluster cluster;
  private final List<Machine> machines = new ArrayList<>();
  private final List<Machine> members = new CopyOnWriteArrayList<>();
  private final Operator operator = new Operator(this::clients);

  /** Prepares one machine per storage engine in a new directory, and starts none of them. */
  public Testbed(Path directory, List<String> engines, boolean tls) throws IOException {
    this.directory = Files.createDirectory(directory);
    this.cluster =
        new TestCluster(
            Files.createDirectory(directory.resolve("nodes")),
            tls ? TestCluster.Kind.TLS : TestCluster.Kind.PROCESSES,
            JVM_OPTIONS);
    for (String engine : engines) {
      int index = cluster.add(engine);
      machines.add(new Machine(index, cluster.node(index), directory.resolve("machine" + index)));
    }
    cluster.connectThroughProxies();
    machines.forEach(machine -> machine.node().join = List.of(cluster.node(0).httpAddress()));
  }

  /** Starts the first member, and initializes an empty cluster. */
  public void initialize() {
    grow().node().initializeIfNeeded();
  }

  /**
   * Starts the first member, and restores a backup. The cluster has at least the minimum version.
   */
  public void restore(GoldenFiles golden) throws IOException {
    // Writing to the existing file keeps its permissions private.
    Files.write(kek(), Files.readAllBytes(golden.kek()));
    TestHttpClient first = grow().node().http();
    Deadline.await(() -> "the first node is up", first::isUp);
    try (PawlClient pawl = first.pawlClient()) {
      var unused = pawl.cluster().init(golden.backup(), /* keepTokens= */ false);
    }
  }

  /** Returns a new path on the operator's machine, which no fault affects. */
  public Path newFile() {
    return directory.resolve(UUID.randomUUID().toString());
  }

  /** Returns the machine that {@link #grow} starts next. */
  public Machine nextMember() {
    return machines.get(members.size());
  }

  /** Starts the next machine, which joins by itself. */
  @CanIgnoreReturnValue
  public Machine grow() {
    Machine member = nextMember();
    member.service().start();
    members.add(member);
    return member;
  }

  /** Starts all remaining machines at once, and waits until they have joined. */
  public void growToFullSize() {
    while (members.size() < machines.size()) {
      grow();
    }
    members.forEach(Machine::awaitReady);
  }

  /** Returns all machines, including those that have not been started. */
  public List<Machine> machines() {
    return List.copyOf(machines);
  }

  /** Returns the machines that have been started, whether or not they are running now. */
  public List<Machine> members() {
    return List.copyOf(members);
  }

  public List<TestHttpClient> clients() {
    return members.stream().map(Machine::http).toList();
  }

  /** Waits until all members agree on a leader. */
  public Machine leader() {
    return machines.get(cluster.leader());
  }

  /** Restarts the members one at a time, as docs/secrets/upgrade.md describes. */
  public void restartInTurn() {
    for (Machine member : members) {
      member.service().stop();
      member.service().start();
      member.awaitReady();
    }
  }

  /** Gives members a new KEK in addition to the current one, from their next start. */
  public void addKek() {
    Path next = TestNode.newKek(newFile());
    for (Machine machine : machines) {
      machine.node().oldKek = machine.node().kek;
      machine.node().kek = next;
    }
  }

  /** Takes the previous KEK away from the members, from their next start. */
  public void removeOldKek() {
    machines.forEach(machine -> machine.node().oldKek = null);
  }

  public Path kek() {
    return cluster.node(0).kek;
  }

  public Network network() {
    return cluster.network();
  }

  public Operator operator() {
    return operator;
  }

  /** Kills all members and deletes their files, whatever faults are in effect. */
  @Override
  public void close() throws IOException {
    for (Machine machine : machines) {
      machine.disk().thaw();
      machine.service().kill();
      machine.disk().unmount();
    }
    members.clear(); // Keeps a transition that is still running away from the next cluster.
    cluster.close();
    TestDirectories.delete(directory);
  }
}

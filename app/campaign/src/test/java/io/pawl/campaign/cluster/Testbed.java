// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.cluster;

import static java.util.stream.Collectors.toSet;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.harness.MemberClient;
import io.pawl.core.harness.Network;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/// The machines of one cluster, their network and their credentials.
public final class Testbed implements AutoCloseable {
  private final Path directory;
  private final List<Machine> machines = new ArrayList<>();
  private final List<Machine> members = new CopyOnWriteArrayList<>();
  private final Operator operator = new Operator(this::clients);
  private final Network network;
  private final Optional<TestCa> membersCa;
  private volatile Path kek;
  private volatile Optional<Path> oldKek = Optional.empty();

  /// Prepares one machine per storage engine in a new directory, and starts none of them.
  public Testbed(Path directory, List<String> engines, boolean tls) throws IOException {
    this.directory = Files.createDirectory(directory);
    for (String engine : engines) {
      int index = machines.size();
      machines.add(new Machine(index, engine, directory.resolve("machine" + index)));
    }
    this.network =
        new Network(
            directory,
            machines.stream()
                .map(it -> new Network.Host(it.name(), List.of(it.raftPort(), it.httpPort())))
                .toList());
    this.membersCa = tls ? Optional.of(new TestCa(directory, "ca-of-members")) : Optional.empty();
    this.kek = newKek();
  }

  private Path newKek() {
    Path file = newFile();
    new KekLocation.InFile(file).generate();
    return file;
  }

  /// Determines what each machine runs.
  public void install(Function<Machine, Program> programs) {
    machines.forEach(machine -> machine.install(programs.apply(machine), network));
  }

  /// Returns a new path on the operator's machine, which no fault affects.
  public Path newFile() {
    return directory.resolve(UUID.randomUUID().toString());
  }

  /// Returns the machine that [#grow] starts next.
  public Machine nextMember() {
    return machines.get(members.size());
  }

  /// Starts the next machine, which joins by itself.
  @CanIgnoreReturnValue
  public Machine grow() {
    Machine member = nextMember();
    member.service().start();
    members.add(member);
    return member;
  }

  /// Starts all remaining machines at once, and waits until they have joined.
  public void growToFullSize() {
    while (members.size() < machines.size()) {
      grow();
    }
    members.forEach(Machine::awaitReady);
  }

  /// Returns all machines, including those that have not been started.
  public List<Machine> machines() {
    return List.copyOf(machines);
  }

  /// Returns the machines that have been started, whether or not they are running now.
  public List<Machine> members() {
    return List.copyOf(members);
  }

  public List<MemberClient> clients() {
    return members.stream().map(Machine::http).toList();
  }

  /// Waits until all members agree on a leader.
  public Machine leader() {
    List<Machine> found = new ArrayList<>();
    Deadline.await(
        () -> "all members agree on a leader: " + reportedLeaders(),
        () -> {
          Set<String> leaders = reportedLeaders();
          members.stream().filter(it -> leaders.equals(Set.of(it.name()))).forEach(found::add);
          return !found.isEmpty();
        });
    return found.get(0);
  }

  /// An empty name stands for a member that knows no leader.
  private Set<String> reportedLeaders() {
    return members.stream()
        .filter(member -> member.service().isRunning())
        .map(member -> member.http().statusIfAvailable().flatMap(MemberApi.MemberReport::leader))
        .map(leader -> leader.orElse(""))
        .collect(toSet());
  }

  /// Restarts the members one at a time.
  public void restartInTurn() {
    for (Machine member : members) {
      member.service().stop();
      member.service().start();
      member.awaitReady();
    }
  }

  /// Gives members a new KEK in addition to the current one, from their next start.
  public void addKek() {
    oldKek = Optional.of(kek);
    kek = newKek();
  }

  /// Takes the previous KEK away from the members, from their next start.
  public void removeOldKek() {
    oldKek = Optional.empty();
  }

  public Path kek() {
    return kek;
  }

  /// Returns the previous KEK during a replacement.
  public Optional<Path> oldKek() {
    return oldKek;
  }

  /// Returns the CA for the members' certificates, if the cluster uses TLS.
  public Optional<TestCa> membersCa() {
    return membersCa;
  }

  public Network network() {
    return network;
  }

  public Operator operator() {
    return operator;
  }

  /// Kills all members and deletes their files, whatever faults are in effect.
  @Override
  public void close() throws IOException {
    for (Machine machine : machines) {
      machine.disk().thaw();
      machine.service().kill();
      machine.disk().unmount();
    }
    members.clear(); // Keeps a transition that is still running away from the next cluster.
    network.close();
    TestDirectories.delete(directory);
  }
}

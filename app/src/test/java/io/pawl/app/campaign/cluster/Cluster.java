// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.campaign.cluster;

import static com.google.common.collect.MoreCollectors.onlyElement;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.app.api.ClusterApi;
import io.pawl.app.client.PawlClient;
import io.pawl.app.harness.GoldenFiles;
import io.pawl.app.harness.Network;
import io.pawl.app.harness.TestNode;
import io.pawl.app.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The machines of a cluster and the network between them. */
public final class Cluster implements AutoCloseable {
  private final Path directory;
  private final Network network;
  private final Security security;
  private final List<Member> machines = new ArrayList<>();
  private final List<Member> members = new CopyOnWriteArrayList<>();
  private final Operator operator = new Operator(this::endpoints);
  private int keks;
  private volatile Path kek;
  private volatile Optional<Path> oldKek = Optional.empty();

  /** Prepares one machine per storage engine in a new directory, and starts none of them. */
  public Cluster(Path directory, List<String> engines, boolean tls) throws IOException {
    this.directory = Files.createDirectory(directory);
    this.kek = generateKek();
    this.network =
        new Network(directory, IntStream.range(0, engines.size()).mapToObj(Member::host).toList());
    this.security = tls ? new Security.Tls(directory) : new Security.None();
    for (int i = 0; i < engines.size(); i++) {
      machines.add(new Member(this, i, engines.get(i), security, directory.resolve("n" + (i + 1))));
    }
  }

  /** Starts the first member, and initializes an empty cluster. */
  public void initialize() {
    try (PawlClient pawl = startFirstMember()) {
      var unused = pawl.cluster().init();
    }
  }

  /** Starts the first member, and restores a backup. The cluster has the version of the backup. */
  public void restore(GoldenFiles golden) throws IOException {
    // Writing to the existing file keeps its permissions private.
    Files.write(kek, Files.readAllBytes(golden.kek()));
    try (PawlClient pawl = startFirstMember()) {
      var unused = pawl.cluster().init(golden.backup(), /* keepTokens= */ false);
    }
  }

  private PawlClient startFirstMember() {
    Endpoint first = grow().endpoint();
    first.sendUntilServed("GET", "/healthz", "");
    return client(first, Deadline.TIMEOUT);
  }

  public PawlClient client(Endpoint member, Duration timeout) {
    return PawlClient.connect(security.clientSettings(member).withTimeout(timeout));
  }

  /** Returns a new path on the operator's machine, which no fault affects. */
  public Path newFile() {
    return directory.resolve(UUID.randomUUID().toString());
  }

  /** Returns the machine that {@link #grow} starts next. */
  public Member nextMember() {
    return machines.get(members.size());
  }

  /** Starts the next machine, which joins by itself. */
  @CanIgnoreReturnValue
  public Member grow() {
    Member member = nextMember();
    member.service().start();
    members.add(member);
    return member;
  }

  /** Starts all remaining machines at once, and waits until they have joined. */
  public void growToFullSize() {
    while (members.size() < machines.size()) {
      grow();
    }
    members.forEach(Member::awaitReady);
  }

  /** Returns the machines that have been started, whether or not they are running now. */
  public List<Member> members() {
    return List.copyOf(members);
  }

  public List<Endpoint> endpoints() {
    return members.stream().map(Member::endpoint).toList();
  }

  /** Waits until all members agree on a leader. */
  public Member leader() {
    Set<String> named = new HashSet<>();
    Await.until(
        () -> "all members agree on a leader: " + named,
        () -> {
          named.clear();
          for (Endpoint member : endpoints()) {
            named.add(member.status().flatMap(ClusterApi.Member::leader).orElse(""));
          }
          return named.size() == 1 && !named.contains("");
        });
    return members.stream().filter(it -> named.contains(it.toString())).collect(onlyElement());
  }

  /** Restarts the members one at a time, as docs/how-to/upgrade.md describes. */
  public void restartInTurn() {
    for (Member member : members) {
      member.service().stop();
      member.service().start();
      member.awaitReady();
    }
  }

  /** Gives members a new KEK in addition to the current one, from their next start. */
  public void addKek() {
    oldKek = Optional.of(kek);
    kek = generateKek();
  }

  /** Takes the previous KEK away from the members, from their next start. */
  public void removeOldKek() {
    oldKek = Optional.empty();
  }

  private Path generateKek() {
    return TestNode.newKek(directory.resolve("kek" + ++keks));
  }

  List<String> kekOptions() {
    return Stream.concat(Stream.of("--kek=" + kek), oldKek.stream().map(old -> "--old-kek=" + old))
        .toList();
  }

  public Path kek() {
    return kek;
  }

  public Network network() {
    return network;
  }

  public Operator operator() {
    return operator;
  }

  /** Kills all members and deletes their files, whatever faults are in effect. */
  @Override
  public void close() throws IOException {
    for (Member machine : machines) {
      machine.disk().thaw();
      machine.service().kill();
      machine.disk().unmount();
    }
    members.clear(); // Keeps a transition that is still running away from the next cluster.
    network.close();
    TestDirectories.delete(directory);
  }
}

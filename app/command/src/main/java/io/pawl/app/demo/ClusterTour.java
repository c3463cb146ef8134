// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import static com.google.common.base.Preconditions.checkState;
import static java.util.stream.Collectors.joining;

import com.google.common.base.Stopwatch;
import com.google.common.collect.MoreCollectors;
import com.google.common.hash.HashCode;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.app.demo.Line.Tone;
import io.pawl.core.Codec;
import io.pawl.core.DataKey.Purpose;
import io.pawl.core.Database;
import io.pawl.core.KeyRange;
import io.pawl.core.Keys;
import io.pawl.core.Member;
import io.pawl.core.Table;
import io.pawl.domain.registry.NodeName;
import io.pawl.ports.kek.Kek;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// The demo's third part: a stopped leader, a key rotation, an engine swap and a tampered store. It
/// makes the calls that an application would, and shows a result only after verifying it.
final class ClusterTour {
  private static final Table<String, String> NOTES = Table.of("note", Codec.UTF_8, Codec.UTF_8);

  /// Every value starts with this, which must never appear on disk.
  private static final String PASSWORD = "open sesame";

  private static final String NEW_PASSWORD = PASSWORD + ", again";

  /// The key of the password's row, which must not appear on disk either.
  private static final String PASSWORD_KEY = "the cave's password";

  private static final int ROWS = 100;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final DemoCluster cluster;
  private final Operator operator;
  private final Transcript transcript;

  ClusterTour(DemoCluster cluster, Operator operator, Transcript transcript) {
    this.cluster = cluster;
    this.operator = operator;
    this.transcript = transcript;
  }

  void play() throws IOException {
    storeRows();
    failOver();
    rotateKey();
    swapEngine();
    tamper();
    inspectDisks();
  }

  private void storeRows() {
    on("n1").run(tx -> tx.put(NOTES, PASSWORD_KEY, PASSWORD));
    verify("n2", PASSWORD_KEY, PASSWORD);
    transcript.show("Put a password through n1", "n2 reads \"%s\"".formatted(PASSWORD));

    on("n2").run(tx -> IntStream.range(0, ROWS).forEach(n -> tx.put(NOTES, key(n), value(n))));
    long rows = on("n3").read(view -> view.count(NOTES, KeyRange.all()));
    checkState(rows == ROWS + 1, "n3 has %s rows.", rows);
    transcript.show(
        "Put %s rows in one transaction".formatted(ROWS), "n3 counts %s rows".formatted(rows));
  }

  private void failOver() {
    transcript.skipLine();
    String leader = awaitLeaderSeenBy("n1");
    String follower = leader.equals("n1") ? "n2" : "n1";
    // The leader commits before and after its restart, so that the final check of the nonces would
    // notice if a restart repeated one.
    on(leader).run(tx -> tx.put(NOTES, leader, PASSWORD + " before the restart"));
    cluster.stop(leader);
    String successor = awaitLeaderSeenBy(follower);
    transcript.show("Stop the leader, " + leader, "it hands over to " + successor);

    on(follower).run(tx -> tx.put(NOTES, PASSWORD_KEY, NEW_PASSWORD));
    transcript.show("Change the password through " + follower, "committed without " + leader);

    cluster.start(leader);
    on(leader).run(tx -> tx.put(NOTES, leader, PASSWORD + " after the restart"));
    verify(leader, PASSWORD_KEY, NEW_PASSWORD);
    transcript.show(
        Tone.SAFE,
        "Start %s again".formatted(leader),
        "it catches up, and reads \"%s\"".formatted(NEW_PASSWORD));

    long raftKey = on(leader).keys().active(Purpose.RAFT);
    transcript.show(
        "$ pawl writers list",
        "%s has %s".formatted(leader, operator.findWriter(new NodeName(leader), raftKey)));
  }

  private void rotateKey() {
    transcript.skipLine();
    Keys keys = on("n1").keys();
    long old = keys.active(Purpose.RAFT);
    long active = keys.rotate(Purpose.RAFT);
    transcript.show("Rotate the raft key", "key %s replaces key %s".formatted(active, old));

    on("n1").run(tx -> tx.put(NOTES, "n1", PASSWORD + " under the new key"));
    IntStream.range(0, ROWS).forEach(n -> verify("n1", key(n), value(n)));
    transcript.show(
        Tone.SAFE,
        "Commit under the new key",
        "n1 has %s".formatted(operator.findWriter(new NodeName("n1"), active)));
  }

  private void swapEngine() throws IOException {
    transcript.skipLine();
    cluster.stop("n3");
    cluster.startOnEngine("n3", "mvstore");
    transcript.say("Move n3 from RocksDB to MVStore");
    String engines =
        operator.listMembers().stream()
            .map(member -> member.name() + " on " + member.engine())
            .sorted()
            .collect(joining(", "));
    checkState(engines.contains("n3 on mvstore"), "n3 did not switch its engine: %s.", engines);
    transcript.show("$ pawl members list", engines);

    Map<String, HashCode> hashes = new StateHashes(cluster).atSameRevision();
    checkState(
        Set.copyOf(hashes.values()).size() == 1, "The members have different states: %s.", hashes);
    hashes.forEach((name, hash) ->
        transcript.show(Tone.SAFE, "  SHA-256 of all rows on " + name, "%.16s".formatted(hash)));
  }

  private void tamper() {
    transcript.skipLine();
    Operator.ListedMember victim =
        operator.listMembers().stream()
            .filter(member -> member.name().equals("n1"))
            .collect(MoreCollectors.onlyElement());
    cluster.stop("n1");
    StoreTampering store = new StoreTampering(cluster.home().data("n1"), victim);
    store.deletePage();
    try (Kek kek = cluster.home().openKek()) {
      transcript.show(
          "Stop n1, and delete a page on disk", "detected: " + store.detect(kek).sentinel());
    }

    cluster.start("n1");
    verify("n1", PASSWORD_KEY, NEW_PASSWORD);
    transcript.show(
        Tone.SAFE,
        "Start n1 again",
        "it rebuilds its store, and reads \"%s\"".formatted(NEW_PASSWORD));
  }

  private void inspectDisks() throws IOException {
    transcript.skipLine();
    String memberId = on("n1").members().getFirst().id();
    cluster.stopAll();
    TemporaryHome home = cluster.home();
    // Raft stores the members' IDs unencrypted, so finding one shows that the search works.
    checkState(home.anyFileContains(memberId), "The search did not find the ID of a member.");
    checkState(
        !home.anyFileContains(PASSWORD) && !home.anyFileContains(PASSWORD_KEY),
        "A plaintext was written to disk.");
    transcript.show(Tone.SAFE, "Search every member's files", "no plaintext");

    Operator.NonceCheck check = operator.checkNonces();
    transcript.show(
        Tone.SAFE,
        "$ pawl check-nonces DIR --kek KEK",
        "%s commits, %s reused nonces".formatted(check.envelopes(), check.repeated()));
  }

  /// Returns the database as one node serves it. A node reads from its own store.
  private Database on(String node) {
    return cluster.node(node).database();
  }

  private void verify(String node, String key, String expected) {
    Optional<String> actual = on(node).read(view -> view.get(NOTES, key));
    checkState(actual.equals(Optional.of(expected)), "%s has the wrong content for %s.", node, key);
  }

  private static String key(int number) {
    return "row " + number;
  }

  private static String value(int number) {
    return PASSWORD + " " + number;
  }

  private String awaitLeaderSeenBy(String node) {
    Stopwatch elapsed = Stopwatch.createStarted();
    List<String> leaders = leadersSeenBy(node);
    while (leaders.size() != 1) {
      checkState(elapsed.elapsed().compareTo(DemoCluster.TIMEOUT) < 0, "Timed out at: %s", leaders);
      Uninterruptibles.sleepUninterruptibly(POLL_INTERVAL);
      leaders = leadersSeenBy(node);
    }
    return leaders.getFirst();
  }

  private List<String> leadersSeenBy(String node) {
    return on(node).members().stream()
        .filter(member -> member.status().filter(Member.Status::isLeader).isPresent())
        .map(Member::name)
        .toList();
  }
}

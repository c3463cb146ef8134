// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.demo;

import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.collect.ImmutableMap;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.pawl.app.api.ValueApi;
import io.pawl.app.client.PawlClient;
import io.pawl.app.kek.KekSource;
import io.pawl.app.protocol.MemberApi;
import io.pawl.app.protocol.json.Json;
import io.pawl.app.replica.snapshot.SnapshotFile;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.kek.Kek;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A tour of a three-node cluster: replication, failover, the writer registry, key rotation, an
 * engine swap and a tampered store. It runs the same commands that a user would, and shows a step
 * only after verifying its result.
 */
public final class Demo {
  /** The prefix of every plaintext, which must never appear on disk. */
  private static final String SECRET = "open sesame";

  private static final String NAME = "app/db/password";
  private static final String PATH = ValueApi.DEFAULT_MOUNT + NAME;
  private static final int VALUES = 100;
  private static final ImmutableMap<String, String> ENGINES =
      ImmutableMap.of("n1", "rocksdb", "n2", "mvstore", "n3", "rocksdb");

  private final Shell shell;
  private final Transcript transcript;
  private final LocalCluster cluster;
  private final PawlClient client;

  private Demo(Shell shell, Transcript transcript, LocalCluster cluster, PawlClient client) {
    this.shell = shell;
    this.transcript = transcript;
    this.cluster = cluster;
    this.client = client;
  }

  /** The command line. */
  @FunctionalInterface
  public interface Shell {
    /** Runs {@code pawl} with this standard input, and returns its output. */
    String run(String input, List<String> arguments);
  }

  /** Runs the demo on a temporary cluster. */
  public static void play(Shell shell, Consumer<Step> listener) throws IOException {
    Consumer<Fault> halt =
        fault -> {
          throw fault;
        };
    try (LocalCluster cluster = new LocalCluster(ENGINES, 0, halt);
        PawlClient client = cluster.connect()) {
      cluster.start();
      Transcript transcript = new Transcript(listener);
      Demo demo = new Demo(shell, transcript, cluster, client);
      demo.storeValues();
      new RegistryTour(client, transcript).play();
      demo.failOver();
      demo.rotateKey();
      demo.swapEngine();
      demo.tamper();
      demo.inspectDisks();
    }
  }

  private void storeValues() {
    run("", "leader", "members", "list");
    transcript.endStep("One node initializes a cluster, and two others join it.");

    run(SECRET, "version 1", "put", PATH);
    run("", SECRET, "get", PATH);
    run(transaction(), VALUES + " changes", "apply");
    verifyValues();
    transcript.endStep("Values are encrypted, replicated and read back.");

    run(SECRET + ", changed", "version 2", "put", PATH, "--if-version", "1");
    run(SECRET + ", too late", "VERSION_MISMATCH", "put", PATH, "--if-version", "1");
    transcript.endStep("Compare-and-set rejects a write that is based on a stale version.");
  }

  private void failOver() {
    String leader = client.cluster().status().leader().orElseThrow();
    cluster.stop(leader);
    transcript.add("(stop %s)".formatted(leader));
    run(SECRET + ", again", "version 3", "put", PATH);
    verifyValues();
    cluster.start(leader);
    transcript.add("(start %s)".formatted(leader));
    cluster.awaitConvergence();
    run("", "n3", "members", "list");
    transcript.endStep("The cluster survives the loss of its leader, which later catches up.");
  }

  private void rotateKey() {
    run("", "rotated: ", "rotate", "--purpose", "storage");
    cluster.awaitReencryption();
    run("", "left to re-encrypt: 0", "keys", "list");
    verifyValues();
    transcript.endStep("The storage key is rotated, and every value is re-encrypted.");
  }

  private void swapEngine() throws IOException {
    cluster.stop("n3");
    cluster.start("n3", "mvstore");
    transcript.add("(restart n3 with --store mvstore)");
    cluster.awaitConvergence();
    Map<String, HashCode> hashes;
    long revision;
    do {
      // The restarted member registers an epoch in the background, which changes the state.
      revision = latestRevision();
      hashes = hashStates();
    } while (revision != latestRevision());
    checkState(
        Set.copyOf(hashes.values()).size() == 1, "The members have different states: %s.", hashes);
    checkState(hashes.containsKey("n3 on mvstore"), "n3 did not switch its engine.");
    hashes.forEach(
        (member, hash) ->
            transcript.add("%s: SHA-256 of all rows is %.16s...".formatted(member, hash)));
    transcript.endStep("A member switches from RocksDB to MVStore, and its state is identical.");
  }

  private void tamper() throws IOException {
    MemberApi.Member member;
    try (PawlClient victim = cluster.connect("n1")) {
      member = victim.cluster().status();
    }
    cluster.stop("n1");
    try (Kek kek = new KekSource.InFile(cluster.kek()).open()) {
      StoreTampering store =
          StoreTampering.of(cluster.home().resolve("n1").resolve(member.id()), member);
      store.deleteValue(NAME);
      transcript.add("(stop n1, and delete the rows of %s from its store)".formatted(PATH));
      Fault detection = store.verify(kek);
      transcript.add("%s: %s".formatted(detection.sentinel(), detection.detail()));
    }
    cluster.start("n1");
    transcript.add("(start n1, which rebuilds its store)");
    cluster.awaitConvergence();
    try (PawlClient repaired = cluster.connect("n1")) {
      checkState(repaired.get(PATH).isPresent(), "n1 has lost %s.", PATH);
    }
    transcript.endStep(
        "A row that is deleted from a store is detected, and the member repairs itself.");
  }

  private long latestRevision() {
    return client.cluster().members().stream()
        .mapToLong(member -> member.revision().orElse(0L))
        .max()
        .orElseThrow();
  }

  private Map<String, HashCode> hashStates() throws IOException {
    Map<String, HashCode> hashes = new TreeMap<>();
    for (String node : ENGINES.keySet()) {
      try (PawlClient member = cluster.connect(node)) {
        Path backup = cluster.home().resolve(node + ".backup");
        Files.deleteIfExists(backup);
        var unused = member.cluster().backup(backup);
        hashes.put(
            node + " on " + member.cluster().status().engine().orElseThrow(), hashRows(backup));
      }
    }
    return hashes;
  }

  /** Equal states yield different ciphertexts, so this decrypts the backup and hashes its rows. */
  private HashCode hashRows(Path backup) {
    Hasher hasher = Hashing.sha256().newHasher();
    try (Kek kek = new KekSource.InFile(cluster.kek()).open()) {
      SnapshotFile.verify(backup, kek::unwrap)
          .forEachRow(
              (key, row) ->
                  hasher
                      .putInt(key.length())
                      .putBytes(key.toArray())
                      .putInt(row.length())
                      .putBytes(row.toArray()));
    }
    return hasher.hash();
  }

  private void inspectDisks() throws IOException {
    cluster.stop();
    // The stores hold names unencrypted, so finding one shows that the search works.
    checkState(isOnDisk(NAME), "The search did not find the name of a value.");
    checkState(!isOnDisk(SECRET), "A plaintext was written to disk.");
    transcript.endStep("No file on any node contains a plaintext.");

    List<String> command =
        List.of("check-nonces", cluster.home().toString(), "--kek", cluster.kek().toString());
    String report = shell.run("", command);
    transcript.add("$ pawl " + String.join(" ", command));
    report.lines().forEach(transcript::add);
    // A header, two storage keys and the raft key. A reused nonce would add an error.
    checkState(
        report.startsWith("KEY") && report.lines().count() == 4, "Unexpected report: %s", report);
    transcript.endStep("No nonce was used twice.");
  }

  /** Runs a command against the cluster, and checks that its output contains the expected text. */
  private void run(String input, String expected, String... command) {
    String source =
        input.isEmpty() ? "" : input.startsWith("{") ? "cat changes.json | " : "cat password | ";
    transcript.add("$ %spawl %s".formatted(source, String.join(" ", command)));
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("--addr", cluster.addresses()));
    String output = shell.run(input, arguments);
    checkState(output.contains(expected), "Expected '%s' from %s: %s", expected, arguments, output);
    output.lines().forEach(transcript::add);
  }

  private static String transaction() {
    return Json.write(
        new ValueApi.Transaction(
            IntStream.range(0, VALUES)
                .mapToObj(n -> ValueApi.Change.put("secret/app/" + n, SECRET + " " + n))
                .toList()));
  }

  private void verifyValues() {
    for (int n = 0; n < VALUES; n++) {
      String plaintext = client.get("secret/app/" + n).orElseThrow().text();
      checkState(plaintext.equals(SECRET + " " + n), "secret/app/%s has the wrong content.", n);
    }
  }

  private boolean isOnDisk(String ascii) throws IOException {
    try (Stream<Path> files = Files.walk(cluster.home())) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, ISO_8859_1).contains(ascii)) {
          return true;
        }
      }
      return false;
    }
  }
}

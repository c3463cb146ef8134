// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.demo;

import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.snapshot.SnapshotFile;
import io.pawl.ports.kek.Kek;
import io.pawl.secrets.api.ValueApi;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.demo.Line.Tone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The demo's last part: a stopped leader, a key rotation, an engine swap and a tampered store. It
 * runs the same commands that a user would, and shows a result only after verifying it.
 */
record ClusterTour(
    Demo.Shell shell, Transcript transcript, LocalCluster cluster, PawlClient client) {
  /** The prefix of every plaintext, which must never appear on disk. */
  private static final String SECRET = "open sesame";

  private static final String NAME = "app/db/password";
  private static final String PATH = ValueApi.DEFAULT_MOUNT + NAME;
  private static final int VALUES = 100;

  void play() throws IOException {
    storeValues();
    failOver();
    rotateKey();
    swapEngine();
    tamper();
    inspectDisks();
  }

  private void storeValues() {
    run(SECRET, "version 1", "put", PATH);
    run(transaction(), VALUES + " changes", "apply");
  }

  private void failOver() {
    transcript.skipLine();
    String leader = cluster.awaitLeader();
    writeThrough(leader);
    cluster.stop(leader);
    transcript.show(
        "Stop the leader, " + leader, "it hands over to " + cluster.awaitLeaderOtherThan(leader));
    run(SECRET + ", again", "version 2", "put", PATH);
    run("", SECRET + ", again", "get", PATH);
    cluster.start(leader);
    cluster.awaitConvergence();
    writeThrough(leader);
    long applied = cluster.awaitConvergence().get(0).applied().orElseThrow();
    transcript.show(
        Tone.SAFE,
        "Start %s again".formatted(leader),
        "%s leads, and all members have applied entry %s"
            .formatted(cluster.awaitLeader(), applied));
  }

  /** A member must encrypt before and after its restart, or it could not repeat a nonce at all. */
  private void writeThrough(String node) {
    try (PawlClient member = cluster.connect(node)) {
      member.put("secret/written-by/" + node, SECRET);
    }
  }

  private void rotateKey() {
    transcript.skipLine();
    run("", "rotated: ", "rotate", "--purpose", "storage");
    cluster.awaitReencryption();
    verifyValues();
    transcript.show(
        Tone.SAFE,
        "Wait for re-encryption",
        "%s values read back, %s left under the old key"
            .formatted(VALUES, client.keys().leftToReencrypt()));
  }

  private void swapEngine() throws IOException {
    transcript.skipLine();
    cluster.stop("n3");
    cluster.start("n3", "mvstore");
    transcript.say("Move n3 from RocksDB to MVStore");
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
            transcript.show(
                Tone.SAFE, "  " + member, "SHA-256 of all rows: %.16s".formatted(hash)));
  }

  private void tamper() throws IOException {
    transcript.skipLine();
    MemberApi.MemberReport member;
    try (PawlClient victim = cluster.connect("n1")) {
      member = victim.cluster().status();
    }
    cluster.stop("n1");
    try (Kek kek = new KekLocation.InFile(cluster.kek()).open()) {
      StoreTampering store =
          StoreTampering.of(cluster.home().resolve("n1").resolve(member.id()), member);
      store.deleteValue(NAME);
      transcript.show(
          "Stop n1, and delete a secret's rows", "detected: " + store.verify(kek).sentinel());
    }
    cluster.start("n1");
    cluster.awaitConvergence();
    try (PawlClient repaired = cluster.connect("n1")) {
      String text = repaired.get(PATH).orElseThrow().text();
      checkState(text.equals(SECRET + ", again"), "n1 has the wrong content for %s.", PATH);
      transcript.show(
          Tone.SAFE, "Start n1 again", "it rebuilds its store, and reads \"%s\"".formatted(text));
    }
  }

  private long latestRevision() {
    return client.cluster().members().stream()
        .mapToLong(member -> member.revision().orElse(0L))
        .max()
        .orElseThrow();
  }

  private Map<String, HashCode> hashStates() throws IOException {
    Map<String, HashCode> hashes = new TreeMap<>();
    for (String node : Demo.ENGINES.keySet()) {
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
    try (Kek kek = new KekLocation.InFile(cluster.kek()).open()) {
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
    transcript.skipLine();
    transcript.show(Tone.SAFE, "Search every member's files", "no plaintext");

    String home = cluster.home().toString();
    String kek = cluster.kek().toString();
    String output = shell.run("", List.of("check-nonces", home, "--kek", kek, "--json"));
    Map<?, ?> report = (Map<?, ?>) requireNonNull(Json.read(output));
    checkState(List.of().equals(report.get("problems")), "Unexpected report: %s", output);
    transcript.show(
        Tone.SAFE,
        "$ pawl check-nonces DIR --kek KEK",
        "%s ciphertexts, %s reused nonces"
            .formatted(report.get("envelopes"), report.get("repeated")));
  }

  /** Runs a command against the cluster, and checks that its output contains the expected text. */
  private void run(String input, String expected, String... command) {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("--addr", cluster.addresses()));
    String output = shell.run(input, arguments);
    checkState(output.contains(expected), "Expected '%s' from %s: %s", expected, arguments, output);
    transcript.show(
        "$ pawl " + String.join(" ", command), output.lines().findFirst().orElseThrow());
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

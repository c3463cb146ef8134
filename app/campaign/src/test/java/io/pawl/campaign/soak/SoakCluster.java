// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.pawl.campaign.check.DataFiles;
import io.pawl.campaign.cluster.Machine;
import io.pawl.campaign.cluster.Testbed;
import io.pawl.campaign.soak.SoakProcess.Schedule;
import io.pawl.core.DataKey.Purpose;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.harness.Attempt;
import io.pawl.core.harness.Background;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/// The members of a soak test, and its checks. No faults are injected, so every request must
/// succeed at the first attempt.
final class SoakCluster implements AutoCloseable {
  /// Outlasts a member's own deadline, so that the member can report what it was waiting for.
  private static final Duration REQUEST_TIMEOUT = Deadline.TIMEOUT.plusSeconds(30);

  private final Testbed testbed;
  private final List<Footprint> footprints;
  private int archivedRows;
  private int rounds;

  /// Prepares one machine per storage engine in a new directory. The members use TLS.
  SoakCluster(Path directory, String... engines) throws IOException {
    testbed = new Testbed(directory, List.of(engines), /* tls= */ true);
    footprints = testbed.machines().stream().map(Footprint::new).toList();
  }

  /// Creates a database, and starts the members.
  ///
  /// @param overlay classes that replace those under test
  void start(Schedule schedule, Path... overlay) {
    Machine first = testbed.nextMember();
    String database = builder(first.data()).name(first.name()).store(first.engine()).create();
    testbed.install(
        machine -> SoakProcess.program(testbed, machine, database, schedule, List.of(overlay)));
    testbed.growToFullSize();
  }

  void fillArchive(int rows) {
    post(first(), "/archive", Integer.toString(rows));
    archivedRows = rows;
  }

  /// Runs a round of the [SoakLoad] on all members at the same time.
  void runRound(int messageBytes) {
    int number = ++rounds;
    Background.forEach(
        testbed.members(),
        member ->
            post(
                member,
                "/round",
                Json.write(new SoakLoad.Round(number, member.name(), messageBytes))));
  }

  void rotate(Purpose purpose) {
    post(first(), "/rotation", purpose.name());
  }

  /// Waits until the first member has written a scheduled backup of the current state.
  void awaitNextBackup() {
    post(first(), "/next-backup", "");
  }

  void sampleFootprints() {
    footprints.forEach(Footprint::sample);
  }

  /// Asserts that every member reads what the rounds have written.
  void assertContents() {
    testbed.members().forEach(member -> post(member, "/check", Json.write(progress())));
  }

  void assertNoLeaks() {
    assertSoftly(softly -> footprints.forEach(footprint -> footprint.assertFlat(softly)));
  }

  void assertNoLoggedErrors() throws IOException {
    for (Machine member : testbed.members()) {
      assertThat(Files.readAllLines(member.output()))
          .filteredOn(line -> line.contains(" ERROR ") || line.startsWith("Exception in thread"))
          .as("The errors that %s has logged", member)
          .isEmpty();
    }
  }

  /// Kills the members, and asserts that a scheduled backup restores what the rounds wrote.
  void assertLastBackupRestores() {
    awaitNextBackup();
    testbed.members().forEach(member -> member.service().kill());
    Path backup =
        DataFiles.list(first().backups()).stream()
            .filter(file -> file.toString().endsWith(".backup"))
            .max(Comparator.naturalOrder())
            .orElseThrow();

    NodeBuilder restored = builder(testbed.newFile()).store("mvstore");
    restored.restore(backup);
    try (Node node = restored.start()) {
      node.awaitReady(Deadline.TIMEOUT);
      new SoakLoad(node.database()).assertContents(progress());
    }
  }

  private NodeBuilder builder(Path data) {
    return Node.builder().data(data).kek(KekSource.file(testbed.kek()));
  }

  private SoakLoad.Progress progress() {
    return new SoakLoad.Progress(
        archivedRows, rounds, testbed.members().stream().map(Machine::name).toList());
  }

  private Machine first() {
    return testbed.members().get(0);
  }

  private static void post(Machine member, String path, String body) {
    Attempt response = member.http().withTimeout(REQUEST_TIMEOUT).attempt("POST", path, body);
    assertThat(response.isSuccess()).as("%s on %s: %s", path, member, response).isTrue();
  }

  @Override
  public String toString() {
    return rounds + " rounds";
  }

  @Override
  public void close() throws IOException {
    testbed.close();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.condition.OS.LINUX;

import io.pawl.campaign.cluster.Disk;
import io.pawl.campaign.cluster.Operator;
import io.pawl.core.internal.replica.Patch;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

/** Shows that each check of the {@link SoakTest} fails on a member with the matching bug. */
@Tag("controls")
@EnabledOnOs(value = LINUX, disabledReason = "Needs /proc and loop devices")
final class SoakControlsTest {
  private static final int SAMPLES = 9;
  private static final int WRITES_PER_SAMPLE = 8;
  private static final int VALUE_LENGTH = 500_000;

  /** Each snapshot leaks threads, memory, and open files that are later deleted. */
  private static final Patch LEAKY_SNAPSHOTS =
      Patch.of(
          "StoreApplier",
          "return position;",
          """
          for (int i = 0; i < 8; i++) {
            try {
              var in = new java.io.BufferedInputStream(new java.io.FileInputStream(file.toFile()), 4 << 20);
              new Thread(() -> new CompletableFuture<>().thenApply(never -> in).join()).start();
            } catch (java.io.IOException e) {
              throw new java.io.UncheckedIOException(e);
            }
          }
          org.slf4j.LoggerFactory.getLogger(getClass()).error("Something has failed.");
          return position;
          """);

  private static final Patch UNPURGED_LOG =
      Patch.of("RatisProperties", "setPurgeGap(properties, 1)", "setPurgeGap(properties, 1 << 30)");

  /** The state grows, and with it the store, the snapshots and the backups. */
  private static final Patch UNDELETED_ROWS =
      Patch.of(
          "StoreApplier",
          "store.commit(writes)",
          "store.commit(com.google.common.collect.Maps.filterValues(writes, Optional::isPresent))");

  /** Rotated files are neither compressed nor deleted. */
  private static final Patch UNMAINTAINED_AUDIT_LOG =
      Patch.of("AuditArchive", "prune();", "segments();")
          .and(Patch.of("AuditArchive", "while (compressNewest())", "while (false)"));

  @TempDir Path directory;

  @Test
  void every_leak_is_reported() throws IOException {
    Patch leaks = LEAKY_SNAPSHOTS.and(UNPURGED_LOG).and(UNDELETED_ROWS).and(UNMAINTAINED_AUDIT_LOG);
    Path mount = directory.resolve("disk");
    Disk disk = new Disk(mount, SoakTest.DISK_BYTES);
    try (TestNode node = new TestNode(directory)) {
      node.data = mount.resolve("data");
      node.auditLog = mount.resolve("audit.log");
      node.jvmOptions = SoakTest.JVM_OPTIONS;
      configure(node, leaks.compile(directory));
      fillAuditLog(node.start().http());

      Footprint footprint = new Footprint(node);
      for (int i = 0; i < SAMPLES; i++) {
        writeAndPurge(node.http(), "value-" + i);
        SoakTest.awaitNextBackup(node);
        footprint.sample();
      }

      assertThatThrownBy(() -> SoftAssertions.assertSoftly(footprint::assertHealthy))
          .hasMessageContainingAll(
              Stream.of(Footprint.Resource.values()).map(it -> ") " + it).toArray(String[]::new))
          .hasMessageContainingAll(
              "deleted audit files", "compressed audit files", "logged errors");
    } finally {
      disk.unmount();
    }
  }

  /** Writes more records than the audit log may keep. Each contains the name twice. */
  private static void fillAuditLog(TestHttpClient member) {
    String name = "x".repeat(400);
    for (int bytes = 0; bytes < SoakTest.AUDIT_LOG_MIB << 20; bytes += 2 * name.length()) {
      assertThat(member.get("/v1/values/" + name).statusCode()).isEqualTo(404);
    }
  }

  /** Leaves the amount of live data unchanged. */
  private static void writeAndPurge(TestHttpClient member, String name) {
    Operator operator = new Operator(() -> List.of(member));
    for (int i = 0; i < WRITES_PER_SAMPLE; i++) {
      operator.run("PUT", "/v1/values/" + name, "x".repeat(VALUE_LENGTH));
    }
    operator.run("DELETE", "/v1/values/" + name + "?history=true", "");
    operator.attempt("POST", "/v1/snapshot", ""); // Writes one, but fails to purge the log.
  }

  @Test
  void a_backup_without_the_values_is_reported() throws IOException {
    Patch bug =
        Patch.of(
            "StoreApplier",
            "map(TableSpec::isBackedUp)",
            "map(it -> it.isBackedUp() && !it.name().equals(\"!value\"))");
    try (TestCluster cluster = start(bug);
        PawlClient operator = cluster.client(0)) {
      SoakLoad load = new SoakLoad(cluster, operator);
      try (load) {
        Deadline.await(() -> operator.get("secret/n1/0").isPresent());
      }

      assertThatThrownBy(() -> SoakTest.assertLastBackupRestores(cluster, load, directory))
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining("[secret/n1/");
    }
  }

  @Test
  void a_client_that_reads_the_wrong_content_is_reported() throws IOException {
    Patch bug =
        Patch.of("ValueReads", "Optional.of(plaintext)", "Optional.of(plaintext.suffix(1))");
    try (TestCluster cluster = start(bug);
        PawlClient operator = cluster.client(0)) {
      SoakLoad load = new SoakLoad(cluster, operator);
      Deadline.await(() -> operator.get("secret/n1/0").isPresent());

      assertThatThrownBy(load::close).hasCauseInstanceOf(AssertionError.class);
      assertThatThrownBy(load::assertRunning).hasMessageContaining("but was");
    }
  }

  private TestCluster start(Patch bug) throws IOException {
    Path classes = bug.compile(directory);
    return new TestCluster(
        directory, TestCluster.Kind.TLS, List.of(), node -> configure(node, classes), "mvstore");
  }

  private static void configure(TestNode node, Path overlay) {
    node.overlay = List.of(overlay);
    node.arguments =
        List.of(
            "--reserve=32m",
            "--audit-log-size=" + SoakTest.AUDIT_LOG_MIB + "m",
            "--backup-dir=" + SoakTest.backupDirectory(node),
            "--backup-interval=3s",
            "--backup-keep=1");
  }
}

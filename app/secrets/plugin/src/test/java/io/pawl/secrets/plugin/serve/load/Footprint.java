// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.load;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Lists;
import com.google.common.math.Quantiles;
import io.pawl.campaign.check.DataFiles;
import io.pawl.core.internal.replica.Programs;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;

/** The resources that a member uses over the course of a {@link SoakTest}. */
final class Footprint {
  private static final double MIB = 1 << 20;

  enum Resource {
    THREADS,
    DESCRIPTORS,
    RESIDENT_MIB,
    LIVE_HEAP_MIB,
    LOG_MIB,
    AUDIT_MIB,
    STORE_MIB,
    SNAPSHOTS_MIB,
    BACKUPS_MIB,
    /** The rest of the disk, including files that are deleted but still open. */
    OTHER_DISK_MIB
  }

  private final TestNode node;
  private final Path disk;

  private final Map<Resource, List<Double>> samples = new EnumMap<>(Resource.class);

  Footprint(TestNode node) {
    this.node = node;
    this.disk = node.data.resolve("..").normalize();
  }

  /** Measures every resource, after a full collection that reveals the live heap. */
  void sample() {
    Programs.run(
        Path.of(System.getProperty("java.home"), "bin/jcmd"), node.process().pid(), "GC.run");
    String metrics = node.http().get("/metrics").body();

    StringBuilder line = new StringBuilder(node.name);
    for (Resource resource : Resource.values()) {
      double value = measure(resource, metrics);
      samples.computeIfAbsent(resource, first -> new ArrayList<>()).add(value);
      line.append(" %s=%.1f".formatted(resource, value));
    }
    System.out.println(line);
  }

  private double measure(Resource resource, String metrics) {
    return switch (resource) {
      // The JVM's own count omits native threads, such as RocksDB's.
      case THREADS ->
          requireNonNull(new File("/proc/%s/task".formatted(node.process().pid())).list()).length;
      case DESCRIPTORS -> metric(metrics, "process_open_fds");
      case RESIDENT_MIB -> metric(metrics, "process_resident_memory_bytes") / MIB;
      case LIVE_HEAP_MIB ->
          metric(metrics, "jvm_memory_pool_collection_used_bytes{pool=\"Tenured Gen\"}") / MIB;
      case LOG_MIB -> size("/current/");
      case AUDIT_MIB -> size("audit.log");
      case STORE_MIB -> size("/store-");
      case SNAPSHOTS_MIB -> size("/sm/");
      case BACKUPS_MIB -> size("backups/");
      case OTHER_DISK_MIB ->
          (disk.toFile().getTotalSpace() - disk.toFile().getFreeSpace()) / MIB
              - EnumSet.range(Resource.LOG_MIB, Resource.BACKUPS_MIB).stream()
                  .mapToDouble(files -> measure(files, metrics))
                  .sum();
    };
  }

  /** Asserts that no resource keeps growing, the audit log turns over, and no error was logged. */
  void assertHealthy(SoftAssertions softly) {
    assertFlat(softly);
    softly
        .assertThat(metric(node.http().get("/metrics").body(), "pawl_audit_files_deleted_total"))
        .as("deleted audit files")
        .isPositive();
    softly
        .assertThat(disk)
        .as("compressed audit files")
        .isDirectoryContaining("glob:**/audit.log.*.gz");
    softly
        .assertThat(node.output().lines())
        .as("logged errors")
        .noneMatch(line -> line.contains(" ERROR "));
  }

  private static double metric(String metrics, String name) {
    return metrics
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .findFirst()
        .orElseThrow(() -> new AssertionError("There is no metric " + name));
  }

  private double size(String partOfPath) {
    return DataFiles.list(disk).stream()
            .filter(file -> disk.relativize(file).toString().contains(partOfPath))
            .mapToLong(file -> file.toFile().length())
            .sum()
        / MIB;
  }

  /**
   * Compares the last third of the samples with the middle one. The first is the warm-up. Most
   * resources rise and fall with snapshots and compactions, so the later median is compared with
   * the earlier upper quartile. Steady growth exceeds that, and a cycle does not.
   */
  private void assertFlat(SoftAssertions softly) {
    samples.forEach(
        (resource, values) -> {
          List<List<Double>> thirds = Lists.partition(values, values.size() / 3);
          List<Double> medians = thirds.stream().map(Quantiles.median()::compute).toList();
          double limit = limit(resource, Quantiles.quartiles().index(3).compute(thirds.get(1)));
          String figures =
              "%s (%s) %s: %.1f, %.1f, %.1f, limit %.1f"
                  .formatted(
                      node.name,
                      node.engine,
                      resource,
                      medians.get(0),
                      medians.get(1),
                      medians.get(2),
                      limit);
          System.out.println(figures);
          softly.assertThat(medians.get(2)).as(figures).isLessThanOrEqualTo(limit);
        });
  }

  /** Allows for the steps in which a resource is allocated. */
  private static double limit(Resource resource, double before) {
    return switch (resource) {
      case THREADS, DESCRIPTORS -> before + 2;
      case RESIDENT_MIB -> before + 8;
      case LIVE_HEAP_MIB, LOG_MIB, STORE_MIB -> before + 4;
      case AUDIT_MIB -> SoakTest.AUDIT_LOG_MIB;
      case SNAPSHOTS_MIB, BACKUPS_MIB, OTHER_DISK_MIB -> before + 1;
    };
  }
}

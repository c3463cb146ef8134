// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.serve;

import static java.util.Objects.requireNonNull;

import com.google.common.math.Quantiles;
import io.pawl.app.campaign.check.DataFiles;
import io.pawl.app.campaign.cluster.Programs;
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

  /**
   * What a write adds to the state until the retention limits are reached: its result, which is
   * kept for a million revisions, and its entry in the change feed, which is kept for 100,000.
   */
  private static final double RETAINED_MIB_PER_WRITE = 160 / MIB;

  /** MVStore's page cache is on the heap, and takes longer than the warm-up to fill. */
  private static final double MVSTORE_CACHE_MIB = 64;

  /** What the load adds to the caches of rows and of changes, until each holds 16 MiB. */
  private static final double CACHED_MIB_PER_WRITE = 640 / MIB;

  private static final double CACHES_MIB = 32;

  private enum Resource {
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
  private final List<Double> revisions = new ArrayList<>();
  private final Map<Resource, List<Double>> samples = new EnumMap<>(Resource.class);

  Footprint(TestNode node) {
    this.node = node;
    this.disk = node.data.resolve("..").normalize();
  }

  /** Measures every resource, after a full collection that reveals the live heap. */
  void sample() {
    Programs.run(Path.of(System.getProperty("java.home"), "bin/jcmd"), node.pid(), "GC.run");
    String metrics = node.http().get("/metrics").body();
    revisions.add(metric(metrics, "pawl_revision"));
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
      case THREADS -> requireNonNull(new File("/proc/%s/task".formatted(node.pid())).list()).length;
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

  /** Compares the last third of the samples with the middle one. The first is the warm-up. */
  void assertFlat(SoftAssertions softly) {
    double writes = medianOfThird(revisions, 2) - medianOfThird(revisions, 1);
    samples.forEach(
        (resource, values) -> {
          double before = medianOfThird(values, 1);
          double after = medianOfThird(values, 2);
          double limit = limit(resource, before, writes);
          String figures =
              "%s (%s) %s: %.1f to %.1f over %.0f writes, limit %.1f"
                  .formatted(node.name, node.engine, resource, before, after, writes, limit);
          System.out.println(figures);
          softly.assertThat(after).as(figures).isLessThanOrEqualTo(limit);
        });
  }

  /** The constant terms allow for noise, such as a log segment that fills up and is purged. */
  private double limit(Resource resource, double before, double writes) {
    double retained = writes * RETAINED_MIB_PER_WRITE;
    return switch (resource) {
      case THREADS -> before + 5;
      case DESCRIPTORS -> before + 8;
      case RESIDENT_MIB -> before + 16 + cacheGrowth() + 2 * retained;
      case LIVE_HEAP_MIB -> before + 6 + cacheGrowth();
      case LOG_MIB -> before + 8;
      case AUDIT_MIB -> SoakTest.AUDIT_LOG_MIB;
      case STORE_MIB -> before + 8 + 2 * retained;
      case SNAPSHOTS_MIB -> before + 0.5 + 2 * retained;
      case BACKUPS_MIB -> before + 0.5 + SoakTest.BACKUPS_KEPT * retained;
      case OTHER_DISK_MIB -> before + 1;
    };
  }

  /**
   * With RocksDB, this is zero if the warm-up has filled the caches, which takes about 52,000
   * writes.
   */
  private double cacheGrowth() {
    return node.engine.equals("mvstore") ? MVSTORE_CACHE_MIB : cachedInThird(2) - cachedInThird(1);
  }

  private double cachedInThird(int third) {
    return Math.min(CACHES_MIB, medianOfThird(revisions, third) * CACHED_MIB_PER_WRITE);
  }

  private static double medianOfThird(List<Double> values, int third) {
    return Quantiles.median()
        .compute(values.subList(third * values.size() / 3, (third + 1) * values.size() / 3));
  }
}

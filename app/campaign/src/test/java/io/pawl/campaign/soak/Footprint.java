// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.soak;

import static java.util.Objects.requireNonNull;

import com.google.common.base.CharMatcher;
import com.google.common.math.Quantiles;
import io.pawl.campaign.check.DataFiles;
import io.pawl.campaign.cluster.Machine;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;

/// The resources that one member uses over time, and the rule that decides whether they leak.
///
/// The first third of the samples is the warm-up. The last third is compared with the middle one.
/// Most resources rise and fall with snapshots and compactions, so the rule compares the later
/// median with the earlier upper quartile. Steady growth exceeds that, and a cycle does not.
final class Footprint {
  private static final double MIB = 1 << 20;

  enum Resource {
    THREADS(2),
    DESCRIPTORS(2),
    /// Reveals leaks of native memory, because the resident size of the heap is constant.
    RESIDENT_MIB(8),
    LIVE_HEAP_MIB(4),
    LOG_MIB(4),
    STORE_MIB(4),
    SNAPSHOTS_MIB(1),
    BACKUPS_MIB(1),
    /// The rest of the disk, including files that are deleted but still open.
    OTHER_DISK_MIB(1);

    /// Allows for the steps in which the resource is allocated.
    private final int allowance;

    Resource(int allowance) {
      this.allowance = allowance;
    }
  }

  /// What a member measures about itself. Linux also counts native threads, such as RocksDB's.
  record ProcessUsage(int threads, int descriptors, long residentBytes, long liveHeapBytes) {
    static ProcessUsage ofThisProcess() throws IOException {
      return new ProcessUsage(
          countEntries("/proc/self/task"),
          countEntries("/proc/self/fd"),
          readResidentBytes(),
          collectGarbage());
    }

    private static int countEntries(String directory) {
      return requireNonNull(new File(directory).list()).length;
    }

    private static long readResidentBytes() throws IOException {
      String kibibytes =
          Files.readAllLines(Path.of("/proc/self/status")).stream()
              .filter(line -> line.startsWith("VmRSS:"))
              .map(CharMatcher.inRange('0', '9')::retainFrom)
              .findFirst()
              .orElseThrow();
      return Long.parseLong(kibibytes) << 10;
    }

    /// Runs a full collection, and returns the bytes that survived it.
    private static long collectGarbage() {
      System.gc();
      return ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getType() == MemoryType.HEAP)
          .map(MemoryPoolMXBean::getCollectionUsage)
          .mapToLong(usage -> usage.getUsed())
          .sum();
    }
  }

  private final Machine member;
  private final Map<Resource, List<Double>> samples = new EnumMap<>(Resource.class);

  Footprint(Machine member) {
    this.member = member;
  }

  /// Measures every resource, and prints the results.
  void sample() {
    ProcessUsage process = member.http().attempt("GET", "/usage", "").as(ProcessUsage.class);
    StringBuilder line = new StringBuilder(member.name());
    for (Resource resource : Resource.values()) {
      double value = measure(resource, process);
      samples.computeIfAbsent(resource, first -> new ArrayList<>()).add(value);
      line.append(" %s=%.1f".formatted(resource, value));
    }
    System.out.println(line);
  }

  private double measure(Resource resource, ProcessUsage process) {
    return switch (resource) {
      case THREADS -> process.threads();
      case DESCRIPTORS -> process.descriptors();
      case RESIDENT_MIB -> process.residentBytes() / MIB;
      case LIVE_HEAP_MIB -> process.liveHeapBytes() / MIB;
      case LOG_MIB -> sizeOfFiles("/current/");
      case STORE_MIB -> sizeOfFiles("/store-");
      case SNAPSHOTS_MIB -> sizeOfFiles("/sm/");
      case BACKUPS_MIB -> sizeOfFiles("backups/");
      case OTHER_DISK_MIB ->
          usedDiskSpace() - sizeOfFiles("/current/", "/store-", "/sm/", "backups/");
    };
  }

  private double usedDiskSpace() {
    File disk = member.disk().root().toFile();
    return (disk.getTotalSpace() - disk.getFreeSpace()) / MIB;
  }

  /// Returns the MiB in the files whose paths on the member's disk contain any of the parts.
  private double sizeOfFiles(String... parts) {
    Path disk = member.disk().root();
    return DataFiles.list(disk).stream()
            .filter(file ->
                List.of(parts).stream().anyMatch(disk.relativize(file).toString()::contains))
            .mapToLong(file -> file.toFile().length())
            .sum()
        / MIB;
  }

  /// Asserts that no resource keeps growing, and prints the figures.
  void assertFlat(SoftAssertions softly) {
    samples.forEach((resource, values) -> {
      int third = values.size() / 3;
      List<Double> middle = values.subList(third, 2 * third);
      double earlier = Quantiles.quartiles().index(3).compute(middle);
      double later = Quantiles.median().compute(values.subList(2 * third, values.size()));
      double limit = earlier + resource.allowance;
      String figures =
          "%s of %s (%s): from %.1f to %.1f, limit %.1f"
              .formatted(resource, member, member.engine(), earlier, later, limit);
      System.out.println(figures);
      softly.assertThat(later).as(figures).isLessThanOrEqualTo(limit);
    });
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import io.pawl.app.cli.Output;
import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.app.cli.offline.report.DiskReport.Exposed;
import io.pawl.app.cli.offline.report.StateOutline;
import io.pawl.core.DataKey;
import io.pawl.core.Node;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.replica.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;

/// Feeds `pawl inspect` damaged directories. Whatever the damage, [PlantedDisk#inspect] checks that
/// the command is harmless and does not crash.
final class DamagedDiskProperties {
  private static final Map<String, PlantedDisk> DISKS = new TreeMap<>();

  /// Leaves a snapshot, a log of two terms that starts after it, and a tree of two levels.
  @BeforeContainer
  static void populateDisks() throws IOException {
    for (String engine : List.of("mvstore", "rocksdb")) {
      PlantedDisk disk = new PlantedDisk(engine);
      DISKS.put(engine, disk);
      try (Node node = disk.start()) {
        PlantedDisk.put(node, 0, 300, 100);
        PlantedDisk.databaseOf(node).compact();
        PlantedDisk.put(node, 300, 1, 5000);
      }
      try (Node node = disk.start()) {
        PlantedDisk.databaseOf(node).keys().rotate(DataKey.Purpose.RAFT);
        PlantedDisk.put(node, 301, 1, 20);
      }
    }
  }

  @AfterContainer
  static void deleteDisks() throws IOException {
    for (PlantedDisk disk : DISKS.values()) {
      disk.close();
    }
  }

  enum Damage {
    FLIP_BIT,
    OVERWRITE_WITH_NOISE,
    OVERWRITE_WITH_ONES,
    OVERWRITE_WITH_ZEROS,
    TRUNCATE,
    APPEND_NOISE,
    DELETE,
    REPLACE_WITH_DIRECTORY,
    REPLACE_WITH_LINK,
    REPLACE_WITH_OTHER_FILE,
    /// Modifies a log entry, and repairs its checksum as an attacker would.
    FORGE_ENTRY
  }

  /// The long run below tries other seeds.
  @Property(tries = 40, seed = "1", shrinking = ShrinkingMode.OFF)
  void damage_is_reported_or_harmless(
      @ForAll boolean isRocksDb,
      @ForAll @Size(min = 1, max = 3) List<Damage> damages,
      @ForAll long seed)
      throws IOException {
    PlantedDisk disk = requireNonNull(DISKS.get(isRocksDb ? "rocksdb" : "mvstore"));
    Path copy = disk.home.resolve("damaged");
    TestDirectories.copy(disk.data, copy);
    Random random = new Random(seed);
    for (Damage damage : damages) {
      inflict(damage, copy, random);
    }

    Output stolen = PlantedDisk.inspect(copy, "--json");
    Output decrypted = PlantedDisk.inspect(copy, "--kek=" + disk.kek);

    if (decrypted.code() != 0) {
      assertThat(decrypted.out() + decrypted.err()).containsPattern("(?m)^[A-Z_]+: ");
    } else if (!looksLikeACrash(copy)) {
      assertThat(stolen.code()).as("%s", stolen).isZero();
      assertThat(contentOf(PlantedDisk.report(copy, new KekLocation.InFile(disk.kek))))
          .isEqualTo(contentOf(disk.report()));
    }
  }

  @Tag("long")
  @Property(tries = 1000, shrinking = ShrinkingMode.OFF)
  void so_is_rare_damage(
      @ForAll boolean isRocksDb,
      @ForAll @Size(min = 1, max = 3) List<Damage> damages,
      @ForAll long seed)
      throws IOException {
    damage_is_reported_or_harmless(isRocksDb, damages, seed);
  }

  /// Without the marker of a clean shutdown, a store may rightly have lost its last commits.
  private static boolean looksLikeACrash(Path directory) throws IOException {
    return TestDirectories.listRecursively(directory).stream()
        .noneMatch(file -> file.endsWith("pawl.closed"));
  }

  /// Everything but the list of files, which also has those that hold no data.
  private static List<Object> contentOf(DiskReport report) {
    Exposed exposed = report.exposed();
    DiskReport.Decrypted decrypted = report.decrypted().orElseThrow();
    StateOutline state = decrypted.state().orElseThrow();
    return List.of(
        exposed.member(),
        exposed.log(),
        exposed.nonces(),
        exposed.snapshots(),
        exposed.store(),
        decrypted.tree(),
        decrypted.log(),
        state.registry(),
        state.tables());
  }

  private static void inflict(Damage damage, Path directory, Random random) throws IOException {
    Path file = pickFile(directory, damage == Damage.FORGE_ENTRY ? "log_.*" : ".*", random);
    byte[] content = Files.readAllBytes(file);
    int from = random.nextInt(Math.max(1, lengthWithoutPadding(content)));
    int to = Math.min(content.length, from + (1 << random.nextInt(13)));
    byte[] noise = new byte[to - from];
    random.nextBytes(noise);
    switch (damage) {
      case FLIP_BIT -> content[from] ^= (byte) (1 << random.nextInt(Byte.SIZE));
      case OVERWRITE_WITH_NOISE -> System.arraycopy(noise, 0, content, from, noise.length);
      case OVERWRITE_WITH_ONES -> Arrays.fill(content, from, to, (byte) 0xff);
      case OVERWRITE_WITH_ZEROS -> Arrays.fill(content, from, to, (byte) 0);
      case TRUNCATE -> content = Arrays.copyOf(content, from);
      case APPEND_NOISE -> content = Bytes.concat(content, noise);
      case REPLACE_WITH_OTHER_FILE ->
          content = Files.readAllBytes(pickFile(directory, ".*", random));
      case FORGE_ENTRY -> Segments.forge(content, random);
      case DELETE, REPLACE_WITH_DIRECTORY, REPLACE_WITH_LINK -> {
        replace(file, damage);
        return;
      }
    }
    Files.write(file, content);
  }

  private static void replace(Path file, Damage damage) throws IOException {
    Files.delete(file);
    if (damage == Damage.REPLACE_WITH_DIRECTORY) {
      Files.createDirectory(file);
    } else if (damage == Damage.REPLACE_WITH_LINK) {
      Files.createSymbolicLink(file, Path.of("/dev/zero"));
    }
  }

  /// Picks a file that is not empty, and prefers those whose names match. Half of the time, it
  /// picks among the files with data, which are few, but have the most intricate formats.
  private static Path pickFile(Path directory, String name, Random random) throws IOException {
    String wanted =
        name.equals(".*") && random.nextBoolean() ? "log_.*|snapshot[^m]*|rows.mv|.*sst" : name;
    List<Path> files =
        TestDirectories.listRecursively(directory).stream()
            .filter(file -> Files.isRegularFile(file) && file.toFile().length() > 0)
            .sorted()
            .toList();
    List<Path> matching =
        files.stream().filter(it -> it.getFileName().toString().matches(wanted)).toList();
    List<Path> candidates = matching.isEmpty() ? files : matching;
    return candidates.get(random.nextInt(candidates.size()));
  }

  private static int lengthWithoutPadding(byte[] content) {
    int length = content.length;
    while (length > 0 && content[length - 1] == 0) {
      length--;
    }
    return length;
  }
}

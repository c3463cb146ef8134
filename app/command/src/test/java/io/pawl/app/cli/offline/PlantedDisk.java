// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.cli.offline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.CharMatcher;
import com.google.common.base.Strings;
import com.google.common.collect.ObjectArrays;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import io.pawl.app.cli.Output;
import io.pawl.app.cli.command.Console;
import io.pawl.app.cli.command.Progress;
import io.pawl.app.cli.offline.report.DiskReport;
import io.pawl.core.Codec;
import io.pawl.core.Database;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.Table;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The disk of a standalone node, in which every key and value is a recognizable secret.
final class PlantedDisk implements AutoCloseable {
  static final Table<String, String> CARDS = Table.of("credit-cards", Codec.UTF_8, Codec.UTF_8);

  /// Part of every row's key and value.
  private static final String SECRET = "Planted-Secret-";

  final Path home;
  final Path data;
  final Path kek;
  private final String engine;

  PlantedDisk(String engine) throws IOException {
    this.engine = engine;
    this.home = Files.createTempDirectory("pawl-inspect").toRealPath();
    this.data = home.resolve("data");
    this.kek = home.resolve("kek");
    KekSource.generate(kek);
    builder().create();
  }

  private NodeBuilder builder() {
    return Node.builder().name("n1").data(data).kek(KekSource.file(kek)).store(engine);
  }

  Node start() {
    Node node = builder().start();
    node.awaitReady(Deadline.TIMEOUT);
    return node;
  }

  static Database databaseOf(Node node) {
    return node.database().withTimeout(Deadline.TIMEOUT);
  }

  /// Writes consecutive rows in one commit.
  static void put(Node node, int firstRow, int count, int valueLength) {
    databaseOf(node)
        .run(tx -> {
          for (int row = firstRow; row < firstRow + count; row++) {
            tx.put(CARDS, SECRET + row, Strings.padEnd(SECRET, valueLength, '.'));
          }
        });
  }

  /// Returns the largest file of the data directory whose name matches a regular expression.
  Path file(String name) throws IOException {
    return TestDirectories.largestFile(data, name);
  }

  DiskReport report() throws IOException {
    return report(data, new KekLocation.InFile(kek));
  }

  static DiskReport report(Path directory, KekLocation kek) throws IOException {
    OutputStream nowhere = OutputStream.nullOutputStream();
    return DiskReader.read(directory, kek, new Progress(new Console(nowhere, nowhere)));
  }

  /// Runs the command, and asserts what must hold for any directory: it stays as it is, and the
  /// output and the page have no secret, no stack trace and nothing that a terminal would obey.
  static Output inspect(Path directory, String... options) throws IOException {
    Map<Path, String> before = fingerprint(directory);
    Path page = Files.createTempDirectory("pawl-page").resolve("page.html");
    String[] command = {"inspect", directory.toString(), "--html=" + page};

    Output output = Output.of(ObjectArrays.concat(command, options, String.class));

    String drawn = output.code() == 0 || Files.exists(page) ? Files.readString(page) : "";
    TestDirectories.delete(requireNonNull(page.getParent()));
    assertThat(fingerprint(directory)).isEqualTo(before);
    assertThat(output.out() + output.err() + drawn)
        .doesNotContain(encodingsOf(SECRET.getBytes(UTF_8)))
        .doesNotContain("INTERNAL_ERROR")
        .doesNotContainPattern("[\\p{Cc}\\p{Cf}&&[^\n]]");
    return output;
  }

  /// Returns the forms in which a careless program would print some bytes, even among others.
  static List<String> encodingsOf(byte[] secret) {
    List<String> forms = new ArrayList<>();
    forms.add(new String(secret, UTF_8));
    forms.add(HexFormat.of().formatHex(secret));
    forms.add(HexFormat.of().withUpperCase().formatHex(secret));
    forms.add(CharMatcher.anyOf("[]").removeFrom(Arrays.toString(secret)));
    for (int alignment = 0; alignment < 3; alignment++) {
      byte[] part = Arrays.copyOfRange(secret, alignment, alignment + 12);
      forms.add(Base64.getEncoder().encodeToString(part));
    }
    return forms;
  }

  /// Includes the times of the directories, which reveal even a file that was deleted again.
  private static Map<Path, String> fingerprint(Path directory) throws IOException {
    Map<Path, String> entries = new TreeMap<>();
    for (Path path : TestDirectories.listRecursively(directory)) {
      Object content =
          Files.isRegularFile(path, NOFOLLOW_LINKS) && Files.size(path) > 0
              ? MoreFiles.asByteSource(path).hash(Hashing.crc32c())
              : "";
      Object attributes =
          new TreeMap<>(Files.readAttributes(path, "unix:ino,mode,size,ctime", NOFOLLOW_LINKS));
      entries.put(path, attributes + " " + content);
    }
    return entries;
  }

  @Override
  public void close() throws IOException {
    TestDirectories.delete(home);
  }
}

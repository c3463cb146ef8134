// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.harness;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.Resources;
import io.pawl.app.cli.Pawl;
import io.pawl.core.internal.replica.Programs;
import io.pawl.core.internal.replica.TestDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.rocksdb.util.Environment;

/**
 * A class data sharing archive and RocksDB's unpacked native library, which halve the CPU time that
 * a child process needs to start. Building them costs as much as ten starts, so test JVMs share
 * them until the code changes.
 */
final class StartupCache {
  private static final Path DIRECTORY = Path.of("target/startup-cache").toAbsolutePath();
  private static final Path ARCHIVE = DIRECTORY.resolve("classes.jsa");

  /** Written last, so that an interrupted build is repeated. */
  private static final Path FINGERPRINT = DIRECTORY.resolve("fingerprint");

  private final List<Path> entries;

  /** Not archived, so that a change to a test does not invalidate the cache. */
  private final List<String> testClasses;

  private StartupCache(List<String> classPath) {
    this.testClasses = classPath.stream().filter(it -> it.endsWith("test-classes")).toList();
    this.entries =
        classPath.stream()
            .filter(it -> !testClasses.contains(it))
            .map(Path::of)
            .filter(Files::exists)
            .toList();
  }

  /** Returns the cache for a class path, and builds it if necessary. */
  static StartupCache of(List<String> classPath) {
    StartupCache cache = new StartupCache(classPath);
    try (FileChannel lock = FileChannel.open(Path.of(DIRECTORY + ".lock"), CREATE, WRITE)) {
      lock.lock();
      String fingerprint = cache.fingerprint();
      if (Files.notExists(FINGERPRINT) || !Files.readString(FINGERPRINT).equals(fingerprint)) {
        cache.build();
        Files.writeString(FINGERPRINT, fingerprint);
      }
      return cache;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the {@code pawl} command that uses this cache. */
  List<String> pawl(List<String> options) {
    return command(usingCache(options));
  }

  /** Returns the command that runs a test's main class with this cache. */
  List<String> withTestClasses(Class<?> main, List<String> options) {
    // The JVM uses the archive only if the class path starts with the archived entries.
    Stream<String> classPath =
        Stream.concat(entries.stream().map(this::jarOf), testClasses.stream());
    return Jvm.command(main, usingCache(options), classPath.toList());
  }

  private static List<String> usingCache(List<String> options) {
    Stream<String> cached =
        Stream.of("-XX:SharedArchiveFile=" + ARCHIVE, "-Djava.library.path=" + DIRECTORY);
    return Stream.concat(cached, options.stream()).toList();
  }

  private List<String> command(List<String> options) {
    return Jvm.command(Pawl.class, options, entries.stream().map(this::jarOf).toList());
  }

  /** The JVM archives only classes that come from jars. */
  private String jarOf(Path entry) {
    return (Files.isDirectory(entry) ? DIRECTORY.resolve(entries.indexOf(entry) + ".jar") : entry)
        .toString();
  }

  private String fingerprint() throws IOException {
    Hasher hasher =
        Hashing.sha256()
            .newHasher()
            .putUnencodedChars(System.getProperty("java.home") + Runtime.version());
    for (Path entry : entries) {
      if (Files.isDirectory(entry)) {
        TestDirectories.hashes(entry)
            .forEach((file, hash) -> hasher.putUnencodedChars(entry.relativize(file) + " " + hash));
      } else {
        hasher.putUnencodedChars(entry + " " + Files.getLastModifiedTime(entry));
      }
    }
    return hasher.hash().toString();
  }

  private void build() throws IOException {
    TestDirectories.delete(DIRECTORY);
    Files.createDirectory(DIRECTORY);
    entries.stream().filter(Files::isDirectory).forEach(this::pack);
    String library = Environment.getJniLibraryFileName("rocksdb");
    Files.write(DIRECTORY.resolve(library), Resources.toByteArray(Resources.getResource(library)));
    Programs.run(
        command(
                List.of(
                    "-Xshare:dump",
                    "-XX:SharedClassListFile=" + listClasses(),
                    "-XX:SharedArchiveFile=" + ARCHIVE))
            .toArray());
  }

  private void pack(Path directory) {
    ToolProvider jar = ToolProvider.findFirst("jar").orElseThrow();
    assertThat(
            jar.run(
                System.out, System.err, "-c0Mf", jarOf(directory), "-C", directory.toString(), "."))
        .isZero();
  }

  /** Lists the classes that the demo loads. If it fails, the archive is merely less complete. */
  private Path listClasses() throws IOException {
    Path list = DIRECTORY.resolve("classes.txt");
    List<String> demo = new ArrayList<>(command(List.of("-XX:DumpLoadedClassList=" + list)));
    demo.add("demo");
    new ProcessBuilder(demo)
        .redirectErrorStream(true)
        .redirectOutput(DIRECTORY.resolve("demo.log").toFile())
        .start()
        .onExit()
        .join();
    return list;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.harness;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.Resources;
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

/// A class data sharing archive and RocksDB's unpacked native library, which halve the CPU time
/// that a child process needs to start. Building them costs as much as ten starts, so test JVMs
/// share them until the code changes. A module can have only one cache.
public final class StartupCache {
  /// Set by the profiles that start enough processes for the cache to pay off.
  private static final boolean IS_ENABLED = Boolean.getBoolean("pawl.startup.cache");

  private static final Path DIRECTORY = Path.of("target/startup-cache").toAbsolutePath();
  private static final Path ARCHIVE = DIRECTORY.resolve("classes.jsa");

  /// Written last, so that an interrupted build is repeated.
  private static final Path FINGERPRINT = DIRECTORY.resolve("fingerprint");

  /// Not archived, so that a change to a test does not invalidate the cache.
  private final List<String> testClasses =
      Jvm.CLASS_PATH.stream().filter(it -> it.endsWith("test-classes")).toList();

  private final List<Path> entries =
      Jvm.CLASS_PATH.stream()
          .filter(it -> !testClasses.contains(it))
          .map(Path::of)
          .filter(Files::exists)
          .toList();

  private final Class<?> warmUp;
  private boolean isBuilt;

  /// @param warmUp a main class that loads the classes to archive. Its argument is the path of a
  ///   directory that it may create
  public StartupCache(Class<?> warmUp) {
    this.warmUp = warmUp;
  }

  /// Like [Jvm#command], but starts faster in the profiles that enable the cache.
  public List<String> withTestClasses(Class<?> main, List<String> options) {
    return IS_ENABLED
        ? command(main, usingCache(options), testClasses)
        : Jvm.command(main, options);
  }

  /// Like [#withTestClasses], for a main class that needs none of them.
  public List<String> withoutTestClasses(Class<?> main, List<String> options) {
    return IS_ENABLED ? command(main, usingCache(options), List.of()) : Jvm.command(main, options);
  }

  private List<String> usingCache(List<String> options) {
    buildIfNecessary();
    Stream<String> cached =
        Stream.of("-XX:SharedArchiveFile=" + ARCHIVE, "-Djava.library.path=" + DIRECTORY);
    return Stream.concat(cached, options.stream()).toList();
  }

  private synchronized void buildIfNecessary() {
    if (isBuilt) {
      return;
    }
    try (FileChannel lock = FileChannel.open(Path.of(DIRECTORY + ".lock"), CREATE, WRITE)) {
      lock.lock();
      String fingerprint = fingerprint();
      if (Files.notExists(FINGERPRINT) || !Files.readString(FINGERPRINT).equals(fingerprint)) {
        build();
        Files.writeString(FINGERPRINT, fingerprint);
      }
      isBuilt = true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The JVM uses the archive only if the class path starts with the archived entries.
  private List<String> command(Class<?> main, List<String> options, List<String> moreEntries) {
    Stream<String> classPath =
        Stream.concat(entries.stream().map(this::jarOf), moreEntries.stream());
    return Jvm.command(main, options, classPath.toList());
  }

  /// The JVM archives only classes that come from jars.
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
    List<String> dump =
        List.of(
            "-Xshare:dump",
            "-XX:SharedClassListFile=" + listClasses(),
            "-XX:SharedArchiveFile=" + ARCHIVE);
    Programs.run(command(warmUp, dump, List.of()).toArray());
  }

  private void pack(Path directory) {
    ToolProvider jar = ToolProvider.findFirst("jar").orElseThrow();
    assertThat(
            jar.run(
                System.out, System.err, "-c0Mf", jarOf(directory), "-C", directory.toString(), "."))
        .isZero();
  }

  /// Lists the classes that the warm-up loads. If it fails, the archive is merely less complete.
  private Path listClasses() throws IOException {
    Path list = DIRECTORY.resolve("classes.txt");
    List<String> run =
        new ArrayList<>(command(warmUp, List.of("-XX:DumpLoadedClassList=" + list), testClasses));
    run.add(DIRECTORY.resolve("warm-up").toString());
    new ProcessBuilder(run)
        .redirectErrorStream(true)
        .redirectOutput(DIRECTORY.resolve("warm-up.log").toFile())
        .start()
        .onExit()
        .join();
    return list;
  }
}

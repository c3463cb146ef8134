// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.harness;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.util.stream.Collectors.joining;

import com.google.common.base.Splitter;
import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import io.pawl.app.cli.Pawl;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** Command lines for child JVMs that run the classes under test. */
public final class Jvm {
  /** Trades peak performance for a fast start. Later options override these. */
  private static final List<String> OPTIONS =
      List.of(
          "-Xmx256m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:-UsePerfData",
          // The JVM would write its own warnings to standard output, which tests parse.
          "-Xlog:disable",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote",
          // Otherwise, loading the classes triggers full collections.
          "-XX:MetaspaceSize=128m",
          // With two cores, CompletableFuture would start a thread for every task.
          "-Djava.util.concurrent.ForkJoinPool.common.parallelism=4");

  private static final List<String> CLASS_PATH =
      Splitter.on(File.pathSeparatorChar)
          .omitEmptyStrings()
          .splitToList(System.getProperty("java.class.path"));

  /** Set by the profiles that start enough processes for the cache to pay off. */
  private static final boolean USES_CACHE = Boolean.getBoolean("pawl.startup.cache");

  private static final Supplier<StartupCache> CACHE =
      Suppliers.memoize(() -> StartupCache.of(CLASS_PATH));

  private Jvm() {}

  /** Returns the command that runs a main class with this JVM's class path. */
  public static List<String> command(Class<?> main, List<String> options) {
    return command(main, options, CLASS_PATH);
  }

  /** Like {@link #command(Class, List)}, but starts faster in the profiles that have the cache. */
  public static List<String> cachedCommand(Class<?> main, List<String> options) {
    return USES_CACHE ? CACHE.get().withTestClasses(main, options) : command(main, options);
  }

  static List<String> command(Class<?> main, List<String> options, List<String> classPath) {
    return ImmutableList.<String>builder()
        .add(Path.of(System.getProperty("java.home"), "bin", "java").toString())
        .addAll(OPTIONS)
        .addAll(options)
        .add("-cp", String.join(File.pathSeparator, classPath), main.getName())
        .build();
  }

  /** Returns the {@code pawl} command, without arguments. */
  public static List<String> pawl() {
    return pawl(List.of(), List.of());
  }

  /** Like {@link #pawl()}, with the libraries that the launcher adds for {@code pawl certs}. */
  public static List<String> pawlForCerts() {
    String jar = System.getProperty("pawl.bouncycastle", "%s.jar");
    return pawl(
        List.of(),
        Stream.of("bcpkix", "bcprov", "bcutil")
            .map(name -> Path.of(jar.formatted(name + "-jdk18on")))
            .toList());
  }

  /** Like {@link #pawl()}, with more JVM options, and classes that replace those under test. */
  public static List<String> pawl(List<String> options, List<Path> overlay) {
    if (USES_CACHE && overlay.isEmpty()) {
      return CACHE.get().pawl(options);
    }
    return withOverlay(Pawl.class, options, overlay);
  }

  /** Returns the command that runs a main class, with classes that replace those under test. */
  public static List<String> withOverlay(Class<?> main, List<String> options, List<Path> overlay) {
    return command(
        main,
        options,
        Stream.concat(overlay.stream().map(Path::toString), CLASS_PATH.stream()).toList());
  }

  /**
   * Installs the real launcher. Tests run before packaging, so {@code lib} has one jar that refers
   * to the test class path.
   */
  public static void installDistribution(Path home) throws IOException {
    Path bin = Files.createDirectories(home.resolve("bin"));
    // The tests of several modules call this, each in its own directory.
    Path launcher =
        Stream.iterate(Path.of("").toAbsolutePath(), Path::getParent)
            .map(directory -> directory.resolve("app/src/main/package/bin/pawl"))
            .filter(Files::exists)
            .findFirst()
            .orElseThrow();
    Files.copy(launcher, bin.resolve("pawl"), COPY_ATTRIBUTES);
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest
        .getMainAttributes()
        .put(
            Attributes.Name.CLASS_PATH,
            CLASS_PATH.stream()
                .map(entry -> Path.of(entry).toUri().toString())
                .collect(joining(" ")));
    Path lib = Files.createDirectories(home.resolve("lib"));
    new JarOutputStream(Files.newOutputStream(lib.resolve("pawl.jar")), manifest).close();
    try (InputStream plugin = Jvm.class.getResourceAsStream("/plugin.sh")) {
      if (plugin != null) {
        Files.copy(plugin, lib.resolve("plugin.sh"));
      }
    }
  }
}

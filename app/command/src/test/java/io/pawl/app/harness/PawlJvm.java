// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.harness;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.util.stream.Collectors.joining;

import io.pawl.app.cli.Pawl;
import io.pawl.core.harness.Jvm;
import io.pawl.core.harness.StartupCache;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** Command lines that run {@code pawl} from the classes under test. */
public final class PawlJvm {
  private static final StartupCache CACHE = new StartupCache(WarmUp.class);

  private PawlJvm() {}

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
    return overlay.isEmpty()
        ? CACHE.withoutTestClasses(Pawl.class, options)
        : Jvm.withOverlay(Pawl.class, options, overlay);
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
            Jvm.CLASS_PATH.stream()
                .map(entry -> Path.of(entry).toUri().toString())
                .collect(joining(" ")));
    Path lib = Files.createDirectories(home.resolve("lib"));
    new JarOutputStream(Files.newOutputStream(lib.resolve("pawl.jar")), manifest).close();
    try (InputStream plugin = PawlJvm.class.getResourceAsStream("/plugin.sh")) {
      if (plugin != null) {
        Files.copy(plugin, lib.resolve("plugin.sh"));
      }
    }
  }
}

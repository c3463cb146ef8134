// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.harness;

import io.pawl.app.cli.Pawl;
import io.pawl.core.harness.Jvm;
import io.pawl.core.harness.StartupCache;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Command lines that run `pawl` from the classes under test.
public final class PawlJvm {
  private static final StartupCache CACHE = new StartupCache(WarmUp.class);

  private PawlJvm() {}

  /// Returns the `pawl` command, without arguments.
  public static List<String> pawl() {
    return pawl(List.of(), List.of());
  }

  /// Like [#pawl()], with the libraries that the launcher adds for `pawl certs`.
  public static List<String> pawlForCerts() {
    String jar = System.getProperty("pawl.bouncycastle", "%s.jar");
    return pawl(
        List.of(),
        Stream.of("bcpkix", "bcprov", "bcutil")
            .map(name -> Path.of(jar.formatted(name + "-jdk18on")))
            .toList());
  }

  /// Like [#pawl()], with more JVM options, and classes that replace those under test.
  public static List<String> pawl(List<String> options, List<Path> overlay) {
    return overlay.isEmpty()
        ? CACHE.withoutTestClasses(Pawl.class, options)
        : Jvm.withOverlay(Pawl.class, options, overlay);
  }
}

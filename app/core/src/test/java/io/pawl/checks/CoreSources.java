// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks;

import static com.google.common.collect.ImmutableSortedMap.toImmutableSortedMap;
import static java.util.Comparator.naturalOrder;

import com.google.common.collect.ImmutableSortedMap;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The production sources of Pawl's modules.
final class CoreSources {
  static final Path ROOT = Path.of("..", "..");

  /// A module of the root pom that is outside `app`, or below `app/core`.
  private static final Pattern CORE_MODULE =
      Pattern.compile("<module>((?!app\\b).+|app/core/.+)</module>");

  /// Each file by the name of its class, which may be a `package-info`.
  static final ImmutableSortedMap<String, Path> FILES =
      CORE_MODULE
          .matcher(read(ROOT.resolve("pom.xml")))
          .results()
          .flatMap(module -> javaFilesIn(ROOT.resolve(module.group(1) + "/src/main")).stream())
          .collect(toImmutableSortedMap(naturalOrder(), CoreSources::classNameOf, file -> file));

  private CoreSources() {}

  /// Loads a class without initializing it.
  static Class<?> load(String name) {
    try {
      return Class.forName(name, false, CoreSources.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new LinkageError("Add the module of " + name + " to app/core/pom.xml.", e);
    }
  }

  static List<Path> javaFilesIn(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> file.toString().endsWith(".java")).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String classNameOf(Path file) {
    String dotted = file.toString().replace(File.separatorChar, '.');
    return dotted.substring(dotted.indexOf("io.pawl."), dotted.length() - ".java".length());
  }
}

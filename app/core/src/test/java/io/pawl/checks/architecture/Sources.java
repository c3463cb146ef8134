// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toSet;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import com.google.common.graph.Traverser;
import com.google.common.reflect.Reflection;
import java.io.File;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The files of this checkout.
public final class Sources {
  private static final Path ROOT = rootAbove(Path.of("").toAbsolutePath());
  private static final Pattern PRODUCTION_CLASS =
      Pattern.compile("src\\.main\\.java\\.(io\\.pawl\\.[\\w.]+)\\.java$");

  /// Every file, apart from build output, which other tests are changing, and Git's files.
  public static final ImmutableList<Path> FILES =
      Streams.stream(Traverser.forTree(Sources::children).breadthFirst(ROOT.toFile()))
          .filter(File::isFile)
          .map(File::toPath)
          .collect(ImmutableList.toImmutableList());

  /// The names of all top-level production classes.
  static final Set<String> CLASSES = classesIn("*");

  static final Set<String> PACKAGES = packagesOf(CLASSES);

  private Sources() {}

  /// Returns the top-level production classes below the directories that match a glob.
  static Set<String> classesIn(String directories) {
    return FILES.stream()
        .filter(isBelow(directories))
        .flatMap(file ->
            PRODUCTION_CLASS.matcher(file.toString().replace(File.separatorChar, '.')).results())
        .map(match -> match.group(1))
        .collect(toSet());
  }

  /// Matches the files below the directories that match a glob, which starts at the root.
  public static Predicate<Path> isBelow(String directories) {
    PathMatcher glob = FileSystems.getDefault().getPathMatcher("glob:" + directories + "/**");
    return file -> glob.matches(ROOT.relativize(file));
  }

  static Set<String> packagesOf(Set<String> classes) {
    return classes.stream().map(Reflection::getPackageName).collect(toSet());
  }

  private static Path rootAbove(Path directory) {
    return Files.isDirectory(directory.resolve(".mvn"))
        ? directory
        : rootAbove(requireNonNull(directory.getParent()));
  }

  private static List<File> children(File file) {
    File[] children = file.listFiles((directory, name) -> !name.matches("target|\\.git"));
    return children == null ? List.of() : List.of(children);
  }
}

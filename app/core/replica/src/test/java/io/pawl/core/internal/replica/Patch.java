// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.internal.replica;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.base.Suppliers;
import com.google.common.base.Throwables;
import com.google.common.collect.Streams;
import com.google.common.graph.Traverser;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/// A change to the production sources, which a test compiles and runs. Most patches plant a bug, to
/// show that a checker catches it. Production code therefore needs no switch that turns a defense
/// off.
public final class Patch {
  /// The production sources of all modules.
  private static final Supplier<List<Path>> SOURCES = Suppliers.memoize(Patch::findSources);

  private final List<Edit> edits;

  private record Edit(Path file, String original, String replacement) {
    String applyTo(String source) {
      int start = source.indexOf(original);
      checkState(
          start >= 0 && start == source.lastIndexOf(original),
          "%s must contain this exactly once. Update the patch: %s",
          file,
          original);
      return source.replace(original, replacement);
    }
  }

  private Patch(List<Edit> edits) {
    this.edits = edits;
  }

  /// Replaces a piece of code.
  ///
  /// @param type the simple name of a production class, with its directory if that is ambiguous
  /// @param original must occur exactly once in that class's source file
  public static Patch of(String type, String original, String replacement) {
    List<Path> files = SOURCES.get().stream().filter(it -> it.endsWith(type + ".java")).toList();
    checkArgument(files.size() == 1, "Expected one source file for %s, but found %s.", type, files);
    return new Patch(List.of(new Edit(files.get(0), original, replacement)));
  }

  /// Returns a patch that makes both changes.
  public Patch and(Patch other) {
    return new Patch(Stream.concat(edits.stream(), other.edits.stream()).toList());
  }

  /// Compiles the changed classes into a new subdirectory, and returns it. They replace the
  /// originals in a process that has it first on its class path.
  @CanIgnoreReturnValue
  public Path compile(Path directory) throws IOException {
    Path classes = Files.createTempDirectory(directory, "patch");
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-parameters", "-encoding", "UTF-8"));
    arguments.addAll(
        List.of("-d", classes.toString(), "-cp", System.getProperty("java.class.path")));
    for (Edit edit : edits) {
      Path copy = classes.resolve(edit.file().getFileName());
      if (Files.notExists(copy)) {
        arguments.add(Files.copy(edit.file(), copy).toString());
      }
      Files.writeString(copy, edit.applyTo(Files.readString(copy)));
    }

    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, arguments.toArray(String[]::new));
    checkState(exitCode == 0, "The patch does not compile: %s", errors);
    return classes;
  }

  /// Runs trials against the patched code in this JVM, until one fails with the given message. A
  /// bug often violates several properties, so other failures neither count nor end the search.
  ///
  /// @param trials needs a constructor without parameters. It gets its own copy of all of Pawl's
  ///   classes
  public void assertCaught(
      Class<? extends Supplier<Stream<Runnable>>> trials, String message, Path directory)
      throws IOException, ReflectiveOperationException {
    try (PatchedLoader loader = new PatchedLoader(compile(directory))) {
      var constructor = loader.loadClass(trials.getName()).getDeclaredConstructor();
      constructor.setAccessible(true);
      Stream<?> patched = (Stream<?>) ((Supplier<?>) constructor.newInstance()).get();

      assertThat(patched.anyMatch(trial -> failsWith(message, (Runnable) trial)))
          .withFailMessage("No trial has failed with: %s", message)
          .isTrue();
    }
  }

  private static boolean failsWith(String message, Runnable trial) {
    try {
      trial.run();
      return false;
    } catch (AssertionError failure) {
      return Throwables.getStackTraceAsString(failure).contains(message);
    }
  }

  private static List<Path> findSources() {
    Path root =
        Stream.iterate(Path.of("").toAbsolutePath(), Path::getParent)
            .filter(directory -> Files.exists(directory.resolve(".mvn")))
            .findFirst()
            .orElseThrow();
    return Streams.stream(Traverser.forTree(Patch::childrenOf).breadthFirst(root.toFile()))
        .map(File::toPath)
        .filter(file -> file.toString().contains("/src/main/java/io/pawl/"))
        .toList();
  }

  /// Skips the build's output, which other tests are changing.
  private static List<File> childrenOf(File file) {
    File[] children = file.listFiles(it -> !it.isHidden() && !it.getName().equals("target"));
    return children == null ? List.of() : List.of(children);
  }

  /// Loads Pawl's classes again, preferring the patched ones. Libraries are shared with the test.
  private static final class PatchedLoader extends URLClassLoader {
    PatchedLoader(Path patched) throws IOException {
      super(new URL[] {patched.toUri().toURL()}, Patch.class.getClassLoader());
      for (String entry :
          Splitter.on(File.pathSeparatorChar).split(System.getProperty("java.class.path"))) {
        addURL(Path.of(entry).toUri().toURL());
      }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!name.startsWith("io.pawl.")) {
        return super.loadClass(name, resolve);
      }
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
      }
    }
  }
}

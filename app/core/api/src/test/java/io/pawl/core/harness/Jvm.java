// SPDX-License-Identifier: Apache-2.0
package io.pawl.core.harness;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Command lines for child JVMs that run the classes under test.
public final class Jvm {
  /// Trades peak performance for a fast start. Later options override these.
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

  public static final ImmutableList<String> CLASS_PATH =
      ImmutableList.copyOf(
          Splitter.on(File.pathSeparatorChar)
              .omitEmptyStrings()
              .split(System.getProperty("java.class.path")));

  private Jvm() {}

  /// Returns the command that runs a main class with this JVM's class path.
  public static List<String> command(Class<?> main, List<String> options) {
    return command(main, options, CLASS_PATH);
  }

  static List<String> command(Class<?> main, List<String> options, List<String> classPath) {
    return ImmutableList.<String>builder()
        .add(Path.of(System.getProperty("java.home"), "bin", "java").toString())
        .addAll(OPTIONS)
        .addAll(options)
        .add("-cp", String.join(File.pathSeparator, classPath), main.getName())
        .build();
  }

  /// Returns the command that runs a main class, with classes that replace those under test.
  public static List<String> withOverlay(Class<?> main, List<String> options, List<Path> overlay) {
    return command(
        main,
        options,
        Stream.concat(overlay.stream().map(Path::toString), CLASS_PATH.stream()).toList());
  }
}

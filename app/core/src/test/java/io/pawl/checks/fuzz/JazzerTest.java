// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import com.google.common.io.MoreFiles;
import io.pawl.domain.wire.Bytes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Fuzzes each target with Jazzer. A run needs a process of its own, because Jazzer instruments the
/// whole JVM, and exits it on the first finding.
@Tag("fuzz")
final class JazzerTest {
  private static final int SECONDS = Integer.getInteger("pawl.fuzz.seconds", 60);
  private static final String TARGETS = System.getProperty("pawl.fuzz.targets", ".*");
  private static final Path DICTIONARY = Path.of("src/test/resources/fuzz/dictionary");
  private static final String INSTRUMENTED =
      String.join(File.pathSeparator, "io.pawl.**", "tools.jackson.core.json.**");

  @TempDir Path temporary;

  static Stream<Target> targets() {
    return Stream.of(Target.values()).filter(target -> target.toString().matches(TARGETS));
  }

  @ParameterizedTest
  @MethodSource("targets")
  void jazzer_finds_no_bug(Target target) throws IOException, InterruptedException {
    Path known = Files.createDirectory(temporary.resolve("known"));
    List<Bytes> seeds = target.create(scratch()).seeds();
    for (Bytes input : Iterables.concat(seeds, Corpus.of(target))) {
      Files.write(Files.createTempFile(known, "input", ""), input.toArray());
    }
    // Kept between runs, so that each one continues where the last one stopped.
    Path generated = Files.createDirectories(output(target).resolve("generated"));

    jazzer(target, "-max_total_time=" + SECONDS, generated.toString(), known.toString());

    if (Boolean.getBoolean("pawl.fuzz.minimize")) {
      Set<String> before = lines(known);
      jazzer(target, "-merge=1", "-use_counters=0", known.toString(), generated.toString());
      Files.write(output(target).resolve("additions.txt"), Sets.difference(lines(known), before));
    }
  }

  private void jazzer(Target target, String... arguments) throws IOException, InterruptedException {
    Path findings = Files.createTempDirectory(temporary, "findings");
    Path log = output(target).resolve("jazzer.log");
    List<String> command =
        Lists.newArrayList(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            "com.code_intelligence.jazzer.Jazzer",
            "--target_class=" + JazzerEntryPoint.class.getName(),
            "--instrumentation_includes=" + INSTRUMENTED,
            "--custom_hook_includes=" + INSTRUMENTED,
            "--reproducer_path=" + temporary,
            "-artifact_prefix=" + findings + File.separator,
            "-dict=" + DICTIONARY,
            "-max_len=4096",
            "-timeout=30",
            "-report_slow_units=30");
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    // As an option, this would be split at the space when Jazzer starts a process of its own.
    builder.environment().put("JAZZER_TARGET_ARGS", target.name() + " " + scratch());
    Process jazzer = builder.start();
    try {
      assertThat(jazzer.waitFor())
          .withFailMessage(
              "Jazzer failed; see %s. To reproduce a finding, add it to %s.txt:%n%s",
              log, target, String.join("\n", lines(findings)))
          .isZero();
    } finally {
      jazzer.destroyForcibly();
    }
  }

  private Path scratch() throws IOException {
    return Files.createTempDirectory(temporary, "scratch");
  }

  private static Path output(Target target) {
    return Path.of("target", "fuzz", target.toString());
  }

  /// The inputs in a directory, in the format of the [Corpus].
  private static Set<String> lines(Path directory) throws IOException {
    Set<String> lines = new TreeSet<>();
    for (Path file : MoreFiles.listFiles(directory)) {
      lines.add(Corpus.toLine(Bytes.wrap(Files.readAllBytes(file))));
    }
    return lines;
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.core;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.HostApplication.Scenario;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Runs a [HostApplication] in its own JVM, with the logging configuration of the guide.
@Execution(ExecutionMode.CONCURRENT)
final class EmbeddingTest {
  private static final Path GUIDE = Path.of("../../../docs/guides/embed-in-a-service.md");

  /// Less than the second for which gRPC and Netty keep an idle thread by default.
  private static final Duration PROMPTLY = Duration.ofMillis(500);

  private static final String LOGBACK_XML =
      """
      <configuration>
        <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
          <encoder><pattern>%%level %%logger %%message %%exception{0}%%n</pattern></encoder>
        </appender>
        %s
        <root level="INFO"><appender-ref ref="out"/></root>
      </configuration>
      """;

  @TempDir Path home;

  @Test
  void failed_starts_leave_the_jvm_as_it_was() throws IOException, InterruptedException {
    assertThat(run(Scenario.FAILED_STARTS, Deadline.TIMEOUT)).endsWith(HostApplication.SUCCESS);
  }

  @Test
  @Tag("faults")
  void the_threads_of_failed_starts_exit_promptly() throws IOException, InterruptedException {
    assertThat(run(Scenario.FAILED_STARTS, PROMPTLY)).endsWith(HostApplication.SUCCESS);
  }

  @Test
  @Tag("faults")
  void a_cluster_logs_little_and_its_threads_exit_promptly()
      throws IOException, InterruptedException {
    List<String> output = run(Scenario.CLUSTER, PROMPTLY);

    assertThat(output).endsWith(HostApplication.SUCCESS);
    assertThat(output).noneMatch(line -> line.matches("\\w+ org.apache.ratis.*"));
    assertThat(
            output.subList(
                output.indexOf(HostApplication.OUTAGE), output.indexOf(HostApplication.REMOVAL)))
        .hasSizeLessThan(50);
    assertThat(output)
        .filteredOn(line -> line.startsWith("ERROR"))
        .singleElement()
        .asString()
        .contains("MEMBER_REMOVED");
  }

  @Test
  @Tag("faults")
  void a_node_under_light_load_keeps_its_threads() throws IOException, InterruptedException {
    assertThat(run(Scenario.LIGHT_LOAD, PROMPTLY)).endsWith(HostApplication.SUCCESS);
  }

  @Test
  @Tag("faults") // It waits for threads to time out.
  void a_standalone_node_has_few_threads_before_and_after_a_burst()
      throws IOException, InterruptedException {
    assertThat(run(Scenario.BURST, PROMPTLY)).endsWith(HostApplication.SUCCESS);
  }

  @Test
  void the_guide_sets_the_same_levels_for_logback_and_spring_boot() throws IOException {
    assertThat(
            snippet("xml", "<logger")
                .replaceAll("<logger name=\"(.*)\" level=\"(.*)\"/>", "logging.level.$1=$2"))
        .isEqualTo(snippet("properties", "logging"));
  }

  private static String snippet(String language, String start) throws IOException {
    Matcher block =
        Pattern.compile("(?s)```%s\n(%s.*?)```".formatted(language, start))
            .matcher(Files.readString(GUIDE));
    assertThat(block.find()).isTrue();
    return block.group(1);
  }

  /// Returns the application's output, once its JVM has ended by itself.
  private List<String> run(Scenario scenario, Duration grace)
      throws IOException, InterruptedException {
    Path logback =
        Files.writeString(
            home.resolve("logback.xml"), LOGBACK_XML.formatted(snippet("xml", "<logger")));
    Path output = home.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "-Djava.io.tmpdir=" + home,
                "-Dlogback.configurationFile=" + logback,
                "-cp",
                System.getProperty("java.class.path"),
                HostApplication.class.getName(),
                scenario.name(),
                home.toString(),
                grace.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      // Twice the deadline, so that the application can report its own timeout.
      boolean hasEnded = process.waitFor(2 * Deadline.TIMEOUT.toNanos(), NANOSECONDS);
      assertThat(hasEnded && process.exitValue() == 0).as("%s", Files.readString(output)).isTrue();
      return Files.readAllLines(output);
    } finally {
      process.destroyForcibly();
    }
  }
}

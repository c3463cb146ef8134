// SPDX-License-Identifier: Apache-2.0
package io.pawl.ports.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.PreInterruptCallback;
import org.junit.jupiter.api.extension.PreInterruptContext;

/// Explains why a test hangs. A report has the state of all running members, and thread dumps of
/// this JVM and its child JVMs. [Deadline] creates one on expiry. JUnit also loads this class as an
/// extension, for a test that exceeds its overall timeout.
public final class HangReport implements PreInterruptCallback {
  /// Limits each query, because whatever has made the test hang may also keep a member or a JVM
  /// from responding.
  private static final long QUERY_TIMEOUT_SECONDS = 20;

  private static final Map<String, Supplier<?>> MEMBERS = new ConcurrentHashMap<>();

  /// Includes a member's state in reports, until it is [forgotten][#forget].
  public static void watch(Path directory, Supplier<?> state) {
    MEMBERS.put(directory.toString(), state);
  }

  public static void forget(Path directory) {
    MEMBERS.remove(directory.toString());
  }

  @Override
  public void beforeThreadInterrupt(PreInterruptContext interrupt, ExtensionContext test) {
    // JUnit attaches this to its own exception.
    throw create("Timed out in " + test.getDisplayName());
  }

  /// Prints a whole report, and returns an error whose message omits the long thread dumps.
  static AssertionError create(String summary) {
    String members = members();
    System.err.printf("%s%n%s%n%s%n", summary, members, threads());
    return new AssertionError("%s%n%s".formatted(summary, members));
  }

  static String members() {
    return collect(
        MEMBERS.entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(member -> query(member.getKey(), member.getValue())));
  }

  static String threads() {
    ProcessHandle self = ProcessHandle.current();
    List<ProcessHandle> jvms =
        Stream.concat(Stream.of(self), self.descendants().filter(HangReport::isJvm))
            .filter(HangReport::allowsAttach)
            .toList();
    return collect(jvms.stream().map(jvm -> query("Process " + jvm.pid(), () -> threadsOf(jvm))));
  }

  private static boolean isJvm(ProcessHandle process) {
    return process.info().command().filter(path -> Path.of(path).endsWith("java")).isPresent();
  }

  private static boolean allowsAttach(ProcessHandle jvm) {
    return !jvm.info().commandLine().orElse("").contains("-XX:+DisableAttachMechanism");
  }

  /// Collects the dump in a file. A JVM pauses until it has written its whole dump, so this JVM
  /// could not drain a pipe that carries its own.
  private static String threadsOf(ProcessHandle jvm) {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    try {
      Path output = Files.createTempFile("pawl-threads", ".txt");
      try {
        Process dump =
            new ProcessBuilder(jcmd, Long.toString(jvm.pid()), "Thread.print")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        CompletableFuture.delayedExecutor(QUERY_TIMEOUT_SECONDS, SECONDS).execute(dump::destroy);
        dump.waitFor();
        return new String(Files.readAllBytes(output), UTF_8);
      } finally {
        Files.delete(output);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while waiting for jcmd.", e);
    }
  }

  /// Runs a query on a thread of its own, and labels its response or failure with `name`.
  private static CompletableFuture<String> query(String name, Supplier<?> query) {
    return CompletableFuture.supplyAsync(
            query, Thread.ofPlatform().name("hang-report").daemon()::start)
        .orTimeout(QUERY_TIMEOUT_SECONDS, SECONDS)
        .handle((response, failure) -> name + ": " + (failure == null ? response : failure));
  }

  /// Starts all queries before it waits for any.
  private static String collect(Stream<CompletableFuture<String>> queries) {
    return queries.toList().stream().map(CompletableFuture::join).collect(joining("\n"));
  }
}

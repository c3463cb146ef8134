// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pawl.campaign.cluster.Machine;
import io.pawl.core.harness.Background;
import io.pawl.core.harness.Jvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs a program in its own mount, network and PID namespaces, which requires root. However the
/// program ends, the kernel then kills its processes and releases its mounts, ports and files.
final class Sandbox {
  /// A file system in memory that only the sandbox sees. libfaketime leaves files here too.
  static final Path DIRECTORY = Path.of("/dev/shm");

  /// The first process in the sandbox. It thaws the disks after the program has ended, because a
  /// process that waits for a frozen disk cannot be killed.
  private static final String INIT =
      """
      mount -t tmpfs tmpfs %1$s && ip link set lo up || exit
      "$@"
      status=$?
      findmnt --list --noheadings --output TARGET --types ext4 | grep '^%1$s/' |
        xargs -r -n 1 fsfreeze --unfreeze 2>/dev/null
      exit $status
      """
          .formatted(DIRECTORY);

  private Sandbox() {}

  /// Runs a [Campaign] with this JVM's class path and Pawl's system properties, copies its output,
  /// and returns its exit code.
  ///
  /// @param overlay classes that replace those under test, also in the processes that the program
  ///   starts
  /// @param overrides options such as `seed=1`, which take precedence over those properties
  static int run(List<Path> overlay, List<String> overrides, PrintStream out) throws IOException {
    List<String> command = new ArrayList<>();
    // In a session of its own, the first process survives a signal to the build's process group.
    command.addAll(List.of("setsid", "--wait"));
    command.addAll(List.of("unshare", "--mount", "--net", "--pid", "--fork", "--mount-proc"));
    command.addAll(List.of("sh", "-c", INIT, "init"));
    List<String> options = new ArrayList<>(List.of("-Xmx512m", Machine.DISABLE_ATTACH));
    System.getProperties().stringPropertyNames().stream()
        .filter(name -> name.startsWith(Options.PREFIX))
        .forEach(name -> options.add("-D%s=%s".formatted(name, System.getProperty(name))));
    overrides.forEach(option -> options.add("-D" + Options.PREFIX + option));
    command.addAll(Jvm.withOverlay(Campaign.class, options, overlay));

    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (BufferedReader output = process.inputReader(UTF_8)) {
      output.lines().forEach(out::println);
    }
    return process.onExit().join().exitValue();
  }

  /// Makes the program in the sandbox exit when the JVM outside does, which closes its input.
  static void exitWithParent() {
    Background.run(
        "parent",
        () -> {
          try {
            System.in.readAllBytes();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          } finally {
            Runtime.getRuntime().halt(1);
          }
        });
  }
}

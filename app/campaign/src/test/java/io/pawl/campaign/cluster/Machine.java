// SPDX-License-Identifier: Apache-2.0
package io.pawl.campaign.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.DataDirectories;
import io.pawl.core.harness.MemberClient;
import io.pawl.core.harness.Network;
import io.pawl.core.internal.replica.PortRange;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A machine that runs one member, with its own disk and clock.
public final class Machine {
  public static final long RESERVE_BYTES = 16 << 20;
  public static final Duration SCRUB_INTERVAL = Duration.ofSeconds(2);
  public static final Duration BACKUP_INTERVAL = Duration.ofSeconds(3);
  public static final int BACKUPS_KEPT = 2;
  public static final int SNAPSHOT_EVERY = 500;

  private static final long DISK_BYTES = 256 << 20;

  /// The attach socket in /tmp is named after a PID, which is not unique in the sandbox.
  public static final String DISABLE_ATTACH = "-XX:+DisableAttachMechanism";

  /// Leaves time to retry a request that a fault has swallowed.
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

  private final int index;
  private final String engine;
  private final int raftPort = PortRange.OF_THIS_JVM.next();
  private final int httpPort = PortRange.OF_THIS_JVM.next();
  private final Path home;
  private final Disk disk;
  private final WallClock clock;
  private final Service service;
  private volatile @Nullable MemberClient client;

  Machine(int index, String engine, Path directory) throws IOException {
    this.index = index;
    this.engine = engine;
    this.home = Files.createDirectories(directory.resolve("home"));
    this.disk = new Disk(directory.resolve("disk"), DISK_BYTES);
    this.clock = new WallClock(directory.resolve("clock"));
    this.service = new Service(output());
  }

  void install(Program program, Network network) {
    List<String> options =
        List.of(
            "-Djava.io.tmpdir=" + home,
            "-Xmn48m",
            "-XX:+ExitOnOutOfMemoryError",
            DISABLE_ATTACH,
            network.jvmOption(index));
    // Linux divides the CPU between sessions, so members under load cannot starve one that is
    // starting.
    List<String> wrapper =
        Stream.concat(Stream.of("setsid", "env"), clock.environment().stream()).toList();
    service.install(
        () -> Stream.concat(wrapper.stream(), program.command().apply(options).stream()).toList(),
        program.finalExitCodes());
    client = program.client().withTimeout(REQUEST_TIMEOUT);
  }

  /// The member's position in the cluster and in its [Network].
  public int index() {
    return index;
  }

  /// The name of both the node and its host.
  public String name() {
    return "n" + (index + 1);
  }

  public String engine() {
    return engine;
  }

  public int raftPort() {
    return raftPort;
  }

  /// The port of the routes that members call on each other.
  public int httpPort() {
    return httpPort;
  }

  /// The address that the node advertises for its [#raftPort].
  public String raftAddress() {
    return name() + ":" + raftPort;
  }

  /// The address that the node advertises for its [#httpPort].
  public String httpAddress() {
    return name() + ":" + httpPort;
  }

  public Path data() {
    return disk.root().resolve("data");
  }

  public Path backups() {
    return disk.root().resolve("backups");
  }

  /// Contains the [#output] and the temporary files. No fault affects it.
  public Path home() {
    return home;
  }

  /// The file with everything that the processes have printed.
  public Path output() {
    return home.resolve("output");
  }

  public MemberClient http() {
    return requireNonNull(client, "No program has been installed.");
  }

  public Disk disk() {
    return disk;
  }

  public WallClock clock() {
    return clock;
  }

  public Service service() {
    return service;
  }

  /// Fails if the process has exited in a way that needs an operator.
  public void assertNotHalted() {
    assertThat(service.finalExitCode())
        .as("%s has exited with a code after which systemd does not restart it", this)
        .isEmpty();
  }

  /// Waits until the node is ready, through any restarts by its [Service].
  public void awaitReady() {
    Deadline.await(
        () -> "%s is ready: %s".formatted(this, http().attempt("GET", "/readyz", "")),
        () -> {
          assertNotHalted();
          return http().attempt("GET", "/readyz", "").isSuccess();
        });
  }

  /// Waits until the node has also deleted what a repair has left behind.
  public void awaitSettled() {
    awaitReady();
    DataDirectories.awaitSettled(data());
  }

  @Override
  public String toString() {
    return name();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.campaign.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.harness.Network;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A machine that runs one member, with its own disk and clock. */
public final class Machine {
  public static final long RESERVE_BYTES = 16 << 20;
  public static final Duration SCRUB_INTERVAL = Duration.ofSeconds(2);
  public static final Duration BACKUP_INTERVAL = Duration.ofSeconds(3);
  public static final int BACKUPS_KEPT = 2;

  private static final long DISK_BYTES = 256 << 20;

  /** The attach socket in /tmp is named after a PID, which is not unique in the sandbox. */
  public static final String DISABLE_ATTACH = "-XX:+DisableAttachMechanism";

  /** Leaves time to retry a request that a fault has swallowed. */
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

  private final int index;
  private final TestNode node;
  private final Disk disk;
  private final WallClock clock;
  private final Service service;

  /** Moves a node that has not started yet onto a new disk and clock. */
  Machine(int index, TestNode node, Path directory) throws IOException {
    Files.createDirectory(directory);
    this.index = index;
    this.node = node;
    this.disk = new Disk(directory.resolve("disk"), DISK_BYTES);
    this.clock = new WallClock(directory.resolve("clock"));
    this.service = new Service(node);
    node.data = disk.root().resolve("data");
    node.auditLog = null;
    node.arguments =
        List.of(
            "--reserve=" + RESERVE_BYTES,
            "--scrub-interval=%ss".formatted(SCRUB_INTERVAL.toSeconds()),
            "--backup-dir=" + backups(),
            "--backup-interval=%ss".formatted(BACKUP_INTERVAL.toSeconds()),
            "--backup-keep=" + BACKUPS_KEPT);
    // Linux divides the CPU between sessions, so members under load cannot starve one that is
    // starting.
    node.wrapper = Stream.concat(Stream.of("setsid", "env"), clock.environment().stream()).toList();
  }

  public TestNode node() {
    return node;
  }

  /** The member's position in the cluster and in its {@link Network}. */
  public int index() {
    return index;
  }

  public String raftAddress() {
    return node.listen.toString();
  }

  public Path data() {
    return node.data;
  }

  public Path backups() {
    return disk.root().resolve("backups");
  }

  public TestHttpClient http() {
    return node.http().withTimeout(REQUEST_TIMEOUT);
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

  /** Fails if the process has exited in a way that needs an operator. */
  public void assertNotHalted() {
    assertThat(service.finalExitCode())
        .as("%s has exited with a code after which systemd does not restart it", this)
        .isEmpty();
  }

  /** Waits until the node is ready, through any restarts by its {@link Service}. */
  public void awaitReady() {
    Deadline.await(
        () -> "%s is ready: %s".formatted(this, http().attempt("GET", "/readyz", "")),
        () -> {
          assertNotHalted();
          return http().attempt("GET", "/readyz", "").isSuccess();
        });
  }

  @Override
  public String toString() {
    return node.name;
  }
}

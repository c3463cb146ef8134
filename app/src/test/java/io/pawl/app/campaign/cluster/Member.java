// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.campaign.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.pawl.app.cli.Pawl;
import io.pawl.app.harness.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A machine that runs {@code pawl serve}, with its own disk and clock. */
public final class Member {
  private static final long DISK_BYTES = 256 << 20;

  /** Trades peak performance for a fast start and a small footprint. */
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-Xmx256m",
          "-Xmn48m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote",
          // These two create files in /tmp that are named after a PID, which is not unique here.
          "-XX:-UsePerfData",
          "-XX:+DisableAttachMechanism",
          "-XX:+ExitOnOutOfMemoryError",
          "-Dlogback.configurationFile=pawl-logback.xml");

  private final int index;
  private final Path directory;
  private final Cluster cluster;
  private final List<String> options;
  private final Endpoint endpoint;
  private final Disk disk;
  private final WallClock clock;
  private final Service service;

  Member(Cluster cluster, int index, String engine, Security security, Path directory)
      throws IOException {
    this.cluster = cluster;
    this.index = index;
    this.directory = Files.createDirectory(directory);
    this.endpoint = security.endpoint(httpPort(index));
    this.clock = new WallClock(directory.resolve("clock"));
    this.service = new Service(this::command, directory.resolve("output"));
    this.disk = new Disk(directory.resolve("disk"), DISK_BYTES);
    this.options =
        ImmutableList.<String>builder()
            .add("--node=" + name(index), "--data=" + data(), "--store=" + engine)
            .add("--listen=" + raftPort(index), "--advertise-listen=" + raftAddress())
            .add("--http=" + httpPort(index), "--advertise-http=" + httpAddress(index))
            .add("--join=" + httpAddress(0), "--snapshot-every=500", "--reserve=16m")
            .add("--backup-dir=" + backups(), "--backup-interval=3s", "--backup-keep=2")
            .add("--scrub-interval=2s")
            .addAll(security.options(name(index)))
            .build();
  }

  static Network.Host host(int index) {
    return new Network.Host(name(index), List.of(raftPort(index), httpPort(index)));
  }

  private static String name(int index) {
    return "n" + (index + 1);
  }

  // The campaign has its own network namespace, so all ports are free.
  private static int raftPort(int index) {
    return 7001 + index;
  }

  private static int httpPort(int index) {
    return 8001 + index;
  }

  private static String httpAddress(int index) {
    return name(index) + ":" + httpPort(index);
  }

  private ProcessBuilder command() {
    ProcessBuilder builder =
        new ProcessBuilder(
            ImmutableList.<String>builder()
                // Linux then divides the CPU between members rather than between threads, so that
                // a member that is starting is not starved by those that are under load.
                .add("setsid")
                .add(Path.of(System.getProperty("java.home"), "bin/java").toString())
                .addAll(JVM_OPTIONS)
                .add(cluster.network().jvmOption(index))
                .add("-cp", System.getProperty("java.class.path"), Pawl.class.getName(), "serve")
                .addAll(options)
                .addAll(cluster.kekOptions())
                .build());
    builder.environment().putAll(clock.environment());
    builder.environment().put("ROCKSDB_SHAREDLIB_DIR", directory.toString());
    return builder;
  }

  /** The member's position in the cluster and in its {@link Network}. */
  public int index() {
    return index;
  }

  public String raftAddress() {
    return name(index) + ":" + raftPort(index);
  }

  public Path data() {
    return disk.root().resolve("data");
  }

  public Path backups() {
    return disk.root().resolve("backups");
  }

  public Endpoint endpoint() {
    return endpoint;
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

  public void awaitReady() {
    Await.until(
        () -> "%s is ready: %s".formatted(this, endpoint.get("/readyz")),
        () -> {
          assertNotHalted();
          return endpoint.get("/readyz").isSuccess();
        });
  }

  @Override
  public String toString() {
    return name(index);
  }
}

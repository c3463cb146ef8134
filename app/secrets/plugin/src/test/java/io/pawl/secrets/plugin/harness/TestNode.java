// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.harness;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.HostAndPort;
import io.pawl.core.DataDirectories;
import io.pawl.core.internal.kek.KekLocation;
import io.pawl.core.internal.node.RunningNode;
import io.pawl.core.internal.node.backup.BackupSchedule;
import io.pawl.core.internal.node.directory.Engines;
import io.pawl.core.internal.node.settings.Address;
import io.pawl.core.internal.node.settings.NodeSettings;
import io.pawl.core.internal.node.settings.NodeSettings.Limits;
import io.pawl.core.internal.replica.Programs;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.core.internal.replica.store.StoreEncryption;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.DatabaseId;
import io.pawl.domain.registry.NodeName;
import io.pawl.ports.kek.Kek;
import io.pawl.ports.store.WriterRegistryStore;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.ports.testkit.Deadline;
import io.pawl.ports.testkit.HangReport;
import io.pawl.secrets.plugin.Features;
import io.pawl.secrets.plugin.SecretStore;
import io.pawl.secrets.plugin.Security;
import io.pawl.secrets.server.audit.file.AuditDestination;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A node that runs either in this JVM, which starts faster, or as a child process, which can be
 * killed. Tests configure it by setting its fields before each start.
 */
public final class TestNode implements AutoCloseable {
  private static final int SIGTERM_EXIT_CODE = 128 + 15;

  public Path data;
  public Path kek;

  /** The previous KEK during a replacement. */
  public @Nullable Path oldKek;

  /** Takes the place of {@link #kek} and {@link #oldKek}. Supported only in this JVM. */
  public @Nullable KekLocation kekSource;

  public String engine = "rocksdb";
  public Security security = Security.LOCAL;
  public Limits limits = Limits.DEFAULT.withRecoveryWait(Duration.ofMillis(500));
  public @Nullable Path auditLog;

  /** Supported only in this JVM. */
  public @Nullable BackupSchedule backups;

  /** Supported only in this JVM. */
  public Optional<Long> auditLogSize = Optional.empty();

  /** The value of {@code --shutdown-delay}. Supported only in this JVM. */
  public Duration shutdownDelay = Duration.ZERO;

  /** How far the wall clock is ahead. Takes effect at once. Supported only in this JVM. */
  public volatile Duration clockError = Duration.ZERO;

  /** Classes that take precedence in the child process, which makes it a different build. */
  public List<Path> overlay = List.of();

  /** The release that the child process runs; null to run the classes under test. */
  public @Nullable Release release;

  public String name = "n1";
  public HostAndPort listen = HostAndPort.fromParts("127.0.0.1", TestHttpClient.freePort());

  /** The host to bind both ports on; null for the advertised host. */
  public @Nullable String bindHost;

  /** The value of {@code --join}; empty if this node bootstraps the cluster. */
  public List<HostAndPort> join = List.of();

  /** The value of {@code --database}. */
  public @Nullable DatabaseId database;

  /** JVM options for the child process; null to run in this JVM. */
  public @Nullable List<String> jvmOptions;

  /** The value of {@code --snapshot-every} in a child process. */
  public int snapshotEvery = 500;

  /** More arguments for {@code pawl serve} in a child process. */
  public List<String> arguments = List.of();

  /** A command that executes the child JVM in its own place, such as {@code env NAME=VALUE}. */
  public List<String> wrapper = List.of();

  /** Whether the test reads the child process's standard output itself. */
  public boolean pipesStandardOutput;

  public @Nullable RunningNode running;
  private final Path directory;
  private final Path output;
  private HostAndPort httpAddress = HostAndPort.fromParts("127.0.0.1", TestHttpClient.freePort());
  private final TestHttpClient http;
  private final Queue<Fault> halts = new ConcurrentLinkedQueue<>();
  private volatile @Nullable Process process;

  public TestNode(Path directory) {
    this(directory, null);
  }

  /**
   * @param tls the client context for requests to the node; null for plain HTTP
   */
  public TestNode(Path directory, @Nullable SSLContext tls) {
    this.directory = directory;
    data = directory.resolve("data");
    output = directory.resolve("output");
    kek = newKek(directory.resolve("kek"));
    http = new TestHttpClient(httpAddress.getPort(), tls);
  }

  public static Path newKek(Path file) {
    new KekLocation.InFile(file).generate();
    return file;
  }

  /** Starts the node, initializes a cluster if necessary, and waits until the node is ready. */
  public TestNode start() {
    launch();
    initializeIfNeeded();
    awaitReady();
    return this;
  }

  /** Initializes a new cluster unless the node already belongs to one. */
  public void initializeIfNeeded() {
    Deadline.await(() -> data + " is up: " + http.notReadyReason(), http::isUp);
    if (http.get("/v1/status").body().contains("NOT_INITIALIZED")) {
      assertThat(http.send("POST", "/v1/cluster?from=new", "").statusCode()).isEqualTo(200);
    }
  }

  public void awaitReady() {
    Deadline.await(
        () -> data + " is ready",
        () -> {
          assertThat(process == null || process.isAlive()).as(this::output).isTrue();
          return http.notReadyReason().isEmpty();
        });
  }

  /** Waits until the node has recorded that it is a member, which may be after it is ready. */
  public void awaitAccepted() {
    Deadline.await(() -> data + " has recorded its acceptance", this::isAccepted);
  }

  /** Waits until the node is a member, and has deleted what a repair has left behind. */
  public void awaitSettled() {
    awaitReady();
    DataDirectories.awaitSettled(data);
  }

  /** Edits the JSON in a stopped node's manifest, and drops the checksum. */
  public void editManifest(UnaryOperator<String> edit) throws IOException {
    Path manifest = data.resolve("pawl.internal/node");
    Files.writeString(manifest, edit.apply(Files.readAllLines(manifest).get(0)));
  }

  private boolean isAccepted() {
    Path identity = data.resolve("pawl.internal/node");
    try {
      return Files.exists(identity) && Files.readString(identity).contains("\"accepted\":true");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts the node without waiting for it to become ready. */
  public void launch() {
    HangReport.watch(directory, this::describe);
    if (jvmOptions != null) {
      process = startProcess(jvmOptions);
      return;
    }
    NodeSettings settings =
        new NodeSettings(
            new NodeName(name),
            data,
            Optional.ofNullable(database),
            Engines.named(engine),
            new Address(bound(listen), listen),
            new Address(bound(httpAddress), httpAddress),
            join,
            /* tls= */ null,
            limits,
            backups);
    running =
        new SecretStore(
                kekSource == null ? kekFiles() : kekSource,
                security,
                auditLog == null ? null : new AuditDestination(auditLog, auditLogSize))
            .start(settings, () -> Instant.now().plus(clockError), halts::add);
  }

  /** Returns the child process, which may have exited by itself. */
  public Process process() {
    return requireNonNull(process);
  }

  private String describe() {
    return String.join(
        "\n",
        http.notReadyReason(),
        http.isUp() ? http.get("/v1/status").body() : "",
        process == null ? "" : output());
  }

  HostAndPort bound(HostAndPort advertised) {
    return bindHost == null ? advertised : HostAndPort.fromParts(bindHost, advertised.getPort());
  }

  private KekLocation kekFiles() {
    KekLocation current = new KekLocation.InFile(kek);
    return oldKek == null
        ? current
        : new KekLocation.Replacing(current, new KekLocation.InFile(oldKek));
  }

  private Process startProcess(List<String> options) {
    ProcessBuilder builder = PawlServe.command(this, options);
    builder.command().addAll(0, wrapper);
    try {
      ProcessBuilder.Redirect log = ProcessBuilder.Redirect.appendTo(output.toFile());
      return builder
          .redirectError(log)
          .redirectOutput(pipesStandardOutput ? ProcessBuilder.Redirect.PIPE : log)
          .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits until the child process exits by itself, and returns its exit code. */
  public int awaitExit() {
    int code = Deadline.join(process().onExit()).exitValue();
    process = null;
    return code;
  }

  public Path outputFile() {
    return output;
  }

  /** Returns everything that child processes have printed. */
  public String output() {
    try {
      return Files.readString(output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public TestHttpClient http() {
    return http;
  }

  public int port() {
    return httpAddress.getPort();
  }

  /** The member's subdirectory. Restoring only this is not detected as a copied data directory. */
  public Path memberDirectory() throws IOException {
    try (var entries = Files.newDirectoryStream(data, name + "-*")) {
      return entries.iterator().next();
    }
  }

  /** Asks the running node for its cluster's id. */
  public ClusterId clusterId() {
    return ClusterId.parse(http.status().cluster().orElseThrow());
  }

  /** Opens the stopped node's store without authentication, as someone without the KEK can. */
  public WriterRegistryStore openRawStore() throws IOException {
    return Engines.named(engine).open(memberDirectory().resolve("store-" + engine));
  }

  /** Opens the stopped node's store with its KEK, so that changes are authentic. */
  public LocalStore openStore(ClusterId cluster) throws IOException {
    try (Kek opened = (kekSource == null ? kekFiles() : kekSource).open()) {
      return TestStates.open(
          Engines.named(engine),
          memberDirectory().resolve("store-" + engine),
          new StoreEncryption(Features.CATALOG, cluster, opened, new SystemEntropy()));
    }
  }

  /** The address of the client API. */
  public HostAndPort httpAddress() {
    return httpAddress;
  }

  /** Sets the advertised host name. Takes effect at the next start. */
  public void setHost(String host) {
    listen = HostAndPort.fromParts(host, listen.getPort());
    advertiseHttp(host);
  }

  /** Like {@link #setHost}, for the client API alone. */
  public void advertiseHttp(String host) {
    httpAddress = HostAndPort.fromParts(host, httpAddress.getPort());
  }

  /** Stops the node gracefully, as {@code SIGTERM} does, and asserts that it had not halted. */
  public void stop() {
    if (running != null) {
      running.stop(shutdownDelay);
      running = null;
    } else if (process != null) {
      process.destroy();
      assertThat(awaitExit()).as(this::output).isEqualTo(SIGTERM_EXIT_CODE);
    }
    HangReport.forget(directory);
    assertThat(halts).isEmpty();
  }

  /** Waits until the node halts, stops it, and returns the cause. */
  public Fault awaitHalt() {
    Deadline.await(() -> data + " halts", () -> !halts.isEmpty());
    Fault reason = halts.remove();
    stop();
    return reason;
  }

  /** Kills the child process with {@code SIGKILL}. Does nothing if the node runs in this JVM. */
  public void kill() {
    if (process != null) {
      process.destroyForcibly().onExit().join();
      process = null;
    }
  }

  public boolean isRunning() {
    return running != null || (process != null && process.isAlive());
  }

  /**
   * Sends a signal, such as {@code STOP} or {@code CONT}, to the child process if it is running.
   */
  public void signal(String name) {
    if (process != null && process.isAlive()) {
      // The process may exit at any moment.
      Programs.run("sh", "-c", "kill -%s %s || true".formatted(name, process.pid()));
    }
  }

  @Override
  public void close() {
    kill();
    stop();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.operations;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.condition.OS.LINUX;

import com.google.common.base.Splitter;
import io.pawl.app.harness.PawlJvm;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.NotifySocket;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the unit's {@code ExecStart} with the shipped launcher and configuration, in a temporary
 * root directory. systemd itself is not involved, so this does not cover the unit's sandbox.
 */
@Tag("long")
@EnabledOnOs(value = LINUX, disabledReason = "Needs prlimit and 127.0.0.2")
final class SystemdUnitTest {
  @TempDir Path root;

  private final int port = TestHttpClient.freePort();
  private final List<Process> processes = new ArrayList<>();
  private NotifySocket notifications;
  private String unit;
  private Path etc;
  private TestCa members;
  private TlsFiles operator;

  @BeforeEach
  void install() throws IOException {
    notifications = new NotifySocket(root);
    unit = readRelocated("pawl.service");
    etc = Files.createDirectories(root.resolve("etc/pawl"));
    Files.createDirectories(root.resolve("var/cache/pawl"));
    Files.createDirectories(root.resolve("var/log/pawl"));
    Files.writeString(
        etc.resolve("pawl.conf"),
        readRelocated("pawl.conf")
            .replaceFirst("(?m)^join = .*", "") // The other two nodes never start.
            .replaceAll("10\\.0\\.0\\.", "127.0.0.")
            .replace(":7000", ":" + TestHttpClient.freePort())
            .replace(":8000", ":" + port));
    TestNode.newKek(etc.resolve("kek"));
    members = new TestCa(etc, "members-ca");
    operator = new TestCa(etc, "ca").issue("olivia").withAuthorities(members.file());
    issueCertificate();
    PawlJvm.installDistribution(root.resolve("opt/pawl"));
  }

  @AfterEach
  void kill() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
    notifications.close();
  }

  @Test
  void a_node_serves_a_renewed_certificate_and_stops_cleanly() throws Exception {
    Process node = start("");
    TestHttpClient client = newClient();
    Deadline.await(() -> "the node is up: " + output(), client::isUp);
    assertThat(setting("Type")).containsExactly("notify");
    assertThat(notifications.take()).isEqualTo("READY=1");
    assertThat(output()).contains("The client port uses BoringSSL.");
    assertThat(output()).contains("Found no data in " + root.resolve("var/lib/pawl/data"));
    assertThat(client.send("POST", "/v1/cluster?from=new", "").statusCode()).isEqualTo(200);
    client.awaitReady();

    Deadline.await(() -> "it writes a backup", () -> output().contains("verified the backup"));

    PublicKey renewed = issueCertificate();
    Deadline.await(() -> "it serves the new certificate", () -> servedKey().equals(renewed));

    node.destroy();
    assertThat(setting("SuccessExitStatus")).contains(exitCode(node));
  }

  @Test
  void a_node_that_runs_out_of_memory_is_restarted() throws Exception {
    String code = exitCode(start("-XX:MaxMetaspaceSize=8m"));

    assertThat(output()).contains("Terminating due to java.lang.OutOfMemoryError");
    assertThat(restartsAfter(code)).as("restart after exit code " + code).isTrue();
  }

  @Test
  void a_node_that_cannot_write_to_its_disk_is_restarted() throws Exception {
    Process node = start("");
    TestHttpClient client = newClient();
    Deadline.await(() -> "the node is up: " + output(), client::isUp);
    assertThat(client.send("POST", "/v1/cluster?from=new", "").statusCode()).isEqualTo(200);
    client.awaitReady();

    // Like a full disk, a limit on the size of files makes writes fail.
    String pid = Long.toString(node.pid());
    assertThat(new ProcessBuilder("prlimit", "--fsize=65536", "--pid", pid).start().waitFor())
        .isZero();
    CompletableFuture.runAsync(() -> client.put("large", "x".repeat(100_000)));
    String code = exitCode(node);

    assertThat(output()).containsAnyOf("LOG_FAILED", "STORE_UNAVAILABLE");
    assertThat(restartsAfter(code)).as("restart after exit code " + code).isTrue();
  }

  @Test
  void a_node_without_its_kek_is_not_restarted() throws Exception {
    Files.delete(etc.resolve("kek"));

    String code = exitCode(start(""));

    assertThat(output()).contains("KEK_UNAVAILABLE");
    assertThat(notifications.isEmpty()).as("systemd was not told of a start").isTrue();
    assertThat(restartsAfter(code)).as("restart after exit code " + code).isFalse();
  }

  @Test
  void a_node_with_a_database_id_waits_for_its_data() throws Exception {
    Path configuration = etc.resolve("pawl.conf");
    assertThat(configuration).content().contains("\ndata = " + setting("RequiresMountsFor").get(0));
    Files.writeString(
        configuration,
        Files.readString(configuration).replace("#database =", "database = 0123456789abcdef"));

    var unused = start("");

    TestHttpClient client = newClient();
    Deadline.await(() -> "the node is up: " + output(), client::isUp);
    client.awaitNotReady("Waiting to join database 0123456789abcdef");
    assertThat(client.send("POST", "/v1/cluster?from=new", "").body())
        .contains("ALREADY_INITIALIZED");
    assertThat(notifications.isEmpty()).as("systemd was not told of a start").isTrue();
  }

  /** Applies the rules of systemd.service(5) to a nonzero exit code. */
  private boolean restartsAfter(String code) {
    return setting("Restart").equals(List.of("on-failure"))
        && !setting("SuccessExitStatus").contains(code)
        && !setting("RestartPreventExitStatus").contains(code);
  }

  private List<String> setting(String name) {
    return unit.lines()
        .filter(line -> line.startsWith(name + "="))
        .flatMap(line -> Splitter.on(' ').splitToStream(line.substring(name.length() + 1)))
        .toList();
  }

  private Process start(String javaOptions) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(setting("ExecStart"))
            .redirectErrorStream(true)
            .redirectOutput(root.resolve("output").toFile());
    for (String variable : setting("Environment")) {
      List<String> parts = Splitter.on('=').limit(2).splitToList(variable);
      builder.environment().put(parts.get(0), parts.get(1));
    }
    builder.environment().put("NOTIFY_SOCKET", notifications.path());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().merge("PAWL_JAVA_OPTS", " " + javaOptions, String::concat);
    Process process = builder.start();
    processes.add(process);
    return process;
  }

  private String exitCode(Process process) throws InterruptedException {
    assertThat(process.waitFor(Deadline.TIMEOUT_MILLIS, TimeUnit.MILLISECONDS))
        .as(this::output)
        .isTrue();
    return Integer.toString(process.exitValue());
  }

  private String output() {
    try {
      return Files.readString(root.resolve("output"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private PublicKey issueCertificate() throws IOException {
    KeyPair keys = TestCa.keys("EC", 256);
    TlsFiles files = members.issueForServer("n1", keys);
    Files.move(files.key(), etc.resolve("tls.key"), REPLACE_EXISTING);
    Files.move(files.certificate(), etc.resolve("tls.pem"), REPLACE_EXISTING);
    return keys.getPublic();
  }

  private TestHttpClient newClient() {
    return new TestHttpClient(port, Credentials.of(operator).context());
  }

  private PublicKey servedKey() {
    try {
      return newClient()
          .get("/readyz")
          .sslSession()
          .orElseThrow()
          .getPeerCertificates()[0]
          .getPublicKey();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String readRelocated(String file) throws IOException {
    return Files.readString(Path.of("../deploy/systemd", file))
        .replace("%C", "/var/cache")
        .replaceAll("/(opt|etc|var)/", root + "$0");
  }
}

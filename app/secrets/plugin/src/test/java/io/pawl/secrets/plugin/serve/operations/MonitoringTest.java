// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.node.backup.BackupSchedule;
import io.pawl.core.internal.node.settings.NodeSettings.Limits;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.Credentials;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.plugin.harness.PawlKeyService;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.TestHttpClient;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.math.BigInteger;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the shipped dashboard and alerts in a real Prometheus. The cluster starts healthy, and then
 * suffers one fault after another until every alert has fired.
 */
@Tag("long")
final class MonitoringTest {
  private static final Path MONITORING = Path.of("../deploy/monitoring");
  private static final Pattern METRIC = Pattern.compile("\\b(pawl|jvm|process)_\\w+");
  private static final String HEAP_ALERT = "PawlHeapAlmostFull";

  private final ResourceStack resources = new ResourceStack();
  private final Set<String> fired = new HashSet<>();

  @TempDir Path directory;
  private PawlKeyService keyService;
  private TestCluster cluster;
  private AccessApi.CreateTokenResponse token;
  private Prometheus prometheus;

  private record Dashboard(List<Panel> panels) {}

  private record Panel(List<Query> targets) {}

  private record Query(String expr) {}

  private interface Injection {
    void run() throws IOException;
  }

  @BeforeEach
  void start(@TempDir Path prometheusHome) throws IOException {
    keyService = resources.add(new PawlKeyService(directory.resolve("service")));
    keyService.admit("members");
    cluster = resources.add(new TestCluster(directory, TestCluster.Kind.AUDITED));
    for (int i = 0; i < 3; i++) {
      TestNode node = cluster.node(cluster.add("mvstore"));
      node.kekSource = keyService.key("pawl", "members");
      node.limits = new Limits(1000, 1 << 20).scrubbingEvery(Duration.ofSeconds(1));
      node.auditLogSize = Optional.of(1L << 20);
      node.backups = new BackupSchedule(directory.resolve("backups"), Duration.ofHours(1), 1);
      cluster.start(i);
      cluster.node(0).initializeIfNeeded();
      node.awaitReady();
    }
    String withoutDelays =
        Files.readString(MONITORING.resolve("alerts.yml")).replaceAll("(?m)^ +for: .*$", "");
    token = cluster.member(0).createToken("prometheus");
    prometheus =
        resources.add(new Prometheus(prometheusHome, cluster, token.token(), withoutDelays));
    prometheus.awaitReady();
    prometheus.awaitMatch("sum(pawl_ready) == 3");
  }

  @AfterEach
  void stop() {
    resources.close();
  }

  @Test
  void every_query_works_and_every_alert_fires() throws IOException {
    useTheCluster();
    checkQueries();
    prometheus.rules().forEach(rule -> awaitSilent(rule.name()));

    lowerHeapThreshold();
    invertWarning("PawlKeyRingFillingUp");
    invertWarning("PawlChangeUnfinished");
    missRotation();
    loseToken();
    expect(() -> cluster.memberCa().issue("n1"), "PawlCertificateInvalid");
    cluster.memberCa().issueForHost("n1");
    expect(() -> cluster.clientCa().reissue(Duration.ofDays(20)), "PawlCaExpiringSoon");
    expect(() -> cluster.memberCa().reissue(Duration.ofDays(5)), "PawlCertificateExpiringSoon");
    expect(this::guessTokens, "PawlHighDenialRate");
    expect(this::floodAuditLog, "PawlAuditLogOverrun", "PawlAuditThrottled");
    splitOffNode();
    replaceDisk();
    expect(this::corruptSnapshot, "PawlDiskCorruption");
    expect(this::stopMajority, "PawlMemberDown", "PawlMemberNotReady", "PawlNoLeader");
    expect(
        this::restartWithDamageAndLittleSpace,
        "PawlDiskSpaceLow",
        "PawlBackupFailing",
        "PawlBackupOverdue");
    expect(this::rotate, "PawlDecryptionFailed", "PawlReencryptionStalled");
    expect(this::useUpEpochsWithoutKek, "PawlKeyEpochsLow", "PawlKekFailing");
    expect(this::jumpClock, "PawlClockSkew", "PawlClockUntrusted", "PawlHighErrorRate");
    expect(cluster::stopAll, "PawlClusterDown");
    assertThat(prometheus.rule("PawlClusterDown").labels().severity()).isEqualTo("critical");

    assertThat(prometheus.rules())
        .extracting(Prometheus.Rule::name)
        .as("Every alert needs a fault in this test")
        .containsExactlyInAnyOrderElementsOf(fired);
  }

  /** Neither a rotation nor a client's bad ciphertext is a reason to alert. */
  private void useTheCluster() {
    cluster.client(0).put("secret/payroll", TestCluster.SECRET);
    rotate();
    prometheus.awaitMatch(
        "sum(pawl_key_encryptions_total{key='%s'}) >= 1".formatted(activeStorageKey()));
    prometheus.awaitMatch(
        "count(pawl_reencryption_pending == 0 and on (instance) {key='%s'}) == 3"
            .formatted(activeStorageKey()));
    prometheus.awaitMatch("sum(pawl_key_encryptions_total{purpose='raft'}) >= 1");

    send("POST", "/v1/sys/mounts/transit", Map.of("type", "transit"));
    send("POST", "/v1/transit/keys/payroll", Map.of());
    send("POST", "/v1/transit/encrypt/payroll", Map.of("plaintext", "AAAA"));
    String forged = Json.write(Map.of("ciphertext", "vault:v1:" + "A".repeat(100)));
    assertThat(cluster.member(0).send("POST", "/v1/transit/decrypt/payroll", forged).body())
        .contains("message authentication failed");
    prometheus.awaitMatch("sum(pawl_key_encryptions_total{purpose='transit'}) == 1");
    prometheus.awaitMatch("sum(pawl_decryption_failures_total{source='client'}) == 1");
    assertThat(cluster.member(0).get("/metrics").body()).doesNotContain("payroll");
  }

  private void checkQueries() throws IOException {
    Dashboard dashboard =
        Json.readResponse(
            Files.readAllBytes(MONITORING.resolve("dashboard.json")), Dashboard.class);
    List<String> queries =
        dashboard.panels().stream()
            .flatMap(panel -> panel.targets().stream())
            .map(query -> query.expr().replace("$__rate_interval", "1m"))
            .toList();
    assertThat(queries).isNotEmpty();
    queries.forEach(prometheus::awaitMatch);
    // A query with `or` or `unless` can match although one of its metrics does not exist.
    Stream.concat(queries.stream(), prometheus.rules().stream().map(Prometheus.Rule::query))
        .flatMap(query -> METRIC.matcher(query).results())
        .map(MatchResult::group)
        .forEach(prometheus::awaitMatch);
  }

  /** The members share their heap with the test, so it cannot be filled. */
  private void lowerHeapThreshold() {
    prometheus.awaitMatch(prometheus.rule(HEAP_ALERT).query().replace("> 0.95", "> 0"));
    invertWarning(HEAP_ALERT);
  }

  /**
   * Checks only that an alert selects a warning which exists. Other tests raise these warnings,
   * which would take minutes here.
   */
  private void invertWarning(String alert) {
    prometheus.awaitMatch(prometheus.rule(alert).query().replace("== 1", "== 0"));
    fired.add(alert);
  }

  private void missRotation() {
    send("PUT", "/v1/keys/schedule", new KeyApi.Schedule(Duration.ofDays(1).toSeconds()));
    prometheus.awaitMatch("pawl_key_rotation_period_seconds == 86400");
    expectAfter(Duration.ofDays(2), "PawlKeyRotationOverdue");
  }

  /** A restore drops the token, too. No alert may then advise replacing a member. */
  private void loseToken() throws IOException {
    expect(() -> send("DELETE", "/v1/tokens/" + token.id(), Map.of()), "PawlScrapeRefused");
    prometheus.awaitMatch("sum(up{job='pawl'}) == 0");
    awaitSilent("PawlMemberDown");
    awaitSilent("PawlClusterDown");

    // The same holds for a Prometheus that lacks the second job, but its alert is less specific.
    UnaryOperator<String> withOneJob =
        alert -> prometheus.rule(alert).query().replace("pawl-ready", "missing");
    prometheus.awaitMatch(withOneJob.apply("PawlClusterDown"));
    assertThat(prometheus.matches(withOneJob.apply("PawlMemberDown"), Duration.ZERO)).isFalse();

    prometheus.useToken(cluster.member(0).createToken("prometheus").token());
    prometheus.awaitMatch("sum(pawl_ready) == 3");
    awaitSilent("PawlScrapeRefused");
  }

  private void guessTokens() {
    TestHttpClient stranger =
        new TestHttpClient(cluster.node(0).port(), Credentials.trusting(cluster.memberCa().file()));
    repeatUntil(
        "PawlHighDenialRate", () -> stranger.put("a", "", "Authorization", "Bearer pawl_guess"));
  }

  /** Random names do not compress. Each principal floods the log until it is throttled. */
  private void floodAuditLog() {
    Random random = new Random(1);
    TestHttpClient member = cluster.member(0);
    try (PawlClient operator = cluster.client(0)) {
      for (int i = 0; i < 8; i++) {
        operator.access().allow("app:flood-" + i, Level.READ, "secret/");
        String secret = member.createToken("flood-" + i).token();
        String target;
        do {
          target = "/v1/values/" + new BigInteger(2500, random).toString(Character.MAX_RADIX);
        } while (member.send("GET", target, "", "X-Vault-Token", secret).statusCode() == 404);
      }
    }
  }

  private void corruptSnapshot() throws IOException {
    assertThat(cluster.member(2).send("POST", "/v1/snapshot", "").statusCode()).isEqualTo(200);
    TestDirectories.corrupt(
        TestDirectories.largestFile(cluster.node(2).data, "snapshot\\.[0-9_]+"));
    prometheus.awaitMatch("pawl_scrubs_total{outcome='damaged'} == 1");
  }

  /** Initializes another cluster at a member's address, and then brings the member back. */
  private void splitOffNode() throws IOException {
    TestNode node = cluster.node(2);
    Path data = node.data;
    expect(
        () -> {
          node.stop();
          node.data = directory.resolve("other");
          node.join = List.of();
          node.start();
        },
        "PawlForeignPeer");
    node.stop();
    node.data = data;
    cluster.start(2);
    cluster.awaitReady();
  }

  /** The last node is the only one whose {@code --join} lists all three. */
  private void replaceDisk() throws IOException {
    cluster.stop(1);
    expect(() -> cluster.removeMember(1), "PawlTooFewMembers");
    TestDirectories.delete(cluster.node(1).data);
    cluster.start(1);
    cluster.node(1).awaitSettled();
    awaitSilent("PawlTooFewMembers");
  }

  private void stopMajority() {
    cluster.stop(1);
    cluster.stop(2);
  }

  private void restartWithDamageAndLittleSpace() throws IOException {
    ClusterId id = cluster.node(0).clusterId();
    cluster.stop(0);
    TestDirectories.delete(directory.resolve("backups"));
    Files.createFile(directory.resolve("backups"));
    cluster.node(0).limits = new Limits(1000, directory.toFile().getUsableSpace() * 2 / 3);
    for (int i = 0; i < cluster.size(); i++) {
      try (LocalStore store = cluster.node(i).openStore(id)) {
        damageValue(store);
      }
      cluster.node(i).backups =
          new BackupSchedule(directory.resolve("backups"), Duration.ofSeconds(1), 1);
      cluster.start(i);
    }
    cluster.awaitReady();
    prometheus.awaitMatch("sum(pawl_ready) == 3");
  }

  /** The row is authentic, as if a bit had flipped in memory before the write. */
  private static void damageValue(LocalStore store) {
    Map<Bytes, Optional<Bytes>> damaged = new HashMap<>();
    store.scan(
        Bytes.utf8("!envelope|"),
        (key, row) -> {
          byte[] envelope = row.toArray();
          envelope[envelope.length - 1] ^= 1;
          damaged.put(key, Optional.of(Bytes.wrap(envelope)));
          return false;
        });
    store.commit(damaged);
  }

  private void rotate() {
    send("POST", "/v1/keys", new KeyApi.RotateRequest(Purpose.STORAGE));
  }

  private void useUpEpochsWithoutKek() throws IOException {
    keyService.lockOut("members");
    send(
        "POST",
        "/v1/writers/crash-loop",
        new KeyApi.RegisterRequest(activeStorageKey(), LocalEpoch.MAX - 1, "1".repeat(32)));
  }

  private void jumpClock() {
    cluster.node(2).clockError = Duration.ofHours(1);
    repeatUntil("PawlHighErrorRate", () -> cluster.member(2).put("a", ""));
  }

  private long activeStorageKey() {
    return Json.read(cluster.member(0).get("/v1/keys").body(), KeyApi.KeyList.class).keys().stream()
        .filter(key -> key.purpose().equals("storage") && key.state().equals("active"))
        .findFirst()
        .orElseThrow()
        .id();
  }

  /** Checks that the alerts are silent before a fault, and fire after it. */
  private void expect(Injection fault, String... alerts) throws IOException {
    Stream.of(alerts).forEach(this::awaitSilent);
    fault.run();
    for (String alert : alerts) {
      Deadline.await(() -> alert + " fires", () -> isFiring(alert));
      fired.add(alert);
    }
  }

  private void expectAfter(Duration later, String alert) {
    awaitSilent(alert);
    prometheus.awaitMatch(prometheus.rule(alert).query(), later);
    fired.add(alert);
  }

  /** Waits, because without its delay an alert also fires on a single slow scrape. */
  private void awaitSilent(String alert) {
    String query = prometheus.rule(alert).query();
    Deadline.await(
        () -> alert + " is silent",
        () -> !prometheus.matches(query, Duration.ZERO) && !isFiring(alert));
  }

  private void repeatUntil(String alert, Runnable request) {
    Deadline.await(
        () -> alert + " fires",
        () -> {
          for (int i = 0; i < 20; i++) {
            request.run();
          }
          return isFiring(alert);
        });
  }

  private boolean isFiring(String alert) {
    return prometheus.rule(alert).state().equals("firing");
  }

  private void send(String method, String path, Object body) {
    HttpResponse<String> response = cluster.member(0).send(method, path, Json.write(body));
    assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
  }
}

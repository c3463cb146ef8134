// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import com.google.common.io.MoreFiles;
import io.pawl.app.Features;
import io.pawl.app.api.AccessApi;
import io.pawl.app.api.Api;
import io.pawl.app.api.Level;
import io.pawl.app.api.error.ClusterError;
import io.pawl.app.api.json.Json;
import io.pawl.app.api.tls.Credentials;
import io.pawl.app.api.tls.TestCa;
import io.pawl.app.client.PawlClient;
import io.pawl.app.console.ConsoleFiles;
import io.pawl.app.harness.TestCluster;
import io.pawl.app.harness.TestHttpClient;
import io.pawl.app.server.InMemoryMember;
import io.pawl.app.server.ScriptedFollower;
import io.pawl.app.server.Server;
import io.pawl.app.server.http.v1.NativeApi;
import io.pawl.app.server.http.vault.VaultApi;
import io.pawl.app.server.ports.AuditRecord;
import io.pawl.app.server.service.access.ReservedPaths;
import io.pawl.app.server.service.cluster.InitService;
import io.pawl.app.server.service.cluster.StandbyService;
import io.pawl.domain.fault.Fault;
import io.pawl.ports.testkit.Deadline;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tries every route as every kind of principal, on the leader and on a follower. The routes come
 * from the route tables, and the expected behavior is specified independently in {@code
 * routes.txt}.
 */
final class RouteAccessTest {
  @TempDir static Path directory;
  private static TestCluster cluster;
  private static PawlClient operator;
  private static String revokedToken;
  private static final Map<Sender, String> TOKENS = new HashMap<>();
  private static final Map<String, TestHttpClient> CONNECTIONS = new HashMap<>();

  /**
   * A kind of caller: the principal it is audited as, and whether it presents a certificate. Few
   * share a principal, because the audit log only counts a principal's denials beyond an allowance.
   */
  private enum Sender {
    ANONYMOUS("", false),
    INVALID_TOKEN("", false),
    REVOKED_TOKEN("", false),
    DENIED_OPERATOR("oscar", true),
    DENIED_TOKEN("olga", false),
    UNPRIVILEGED("eve", true),
    UNPRIVILEGED_TOKEN("trudy", false),
    OWNER("app", true),
    OWNER_TOKEN("job", false),
    // A member certificate must not inherit the permissions of a client of the same name.
    MEMBER("app", true),
    OPERATOR("ops", true),
    OPERATOR_TOKEN("ops", false);

    private final String principal;
    private final boolean hasCertificate;

    Sender(String principal, boolean hasCertificate) {
      this.principal = principal;
      this.hasCertificate = hasCertificate;
    }
  }

  /** Maps each audience in {@code routes.txt} to a regex of the senders that it admits. */
  private static final Map<String, String> AUDIENCES =
      Map.of(
          "anyone",
          ".*",
          "anyone-cert",
          ".*",
          "no-bad-token",
          "(?!(INVALID|REVOKED|DENIED)_TOKEN).*",
          "known",
          "UNPRIVILEGED.*|OWNER.*|OPERATOR.*|MEMBER",
          "client",
          "UNPRIVILEGED.*|OWNER.*|OPERATOR.*",
          "client-cert",
          "UNPRIVILEGED|OWNER|OPERATOR",
          "owner",
          "OWNER.*|OPERATOR.*",
          "operator",
          "OPERATOR.*",
          "operator-cert",
          "OPERATOR",
          "member",
          "MEMBER");

  @BeforeAll
  static void start() throws IOException {
    cluster = new TestCluster(directory, TestCluster.Kind.AUDITED, "mvstore", "mvstore");
    operator = cluster.client(0);
    AccessApi.CreateTokenResponse revoked =
        operator.access().createToken("ops", true, Optional.empty());
    revokedToken = revoked.token();
    operator.access().revokeToken(revoked.id());
    operator.access().deny(Sender.DENIED_OPERATOR.principal);
    operator.access().forceDenial(Sender.DENIED_TOKEN.principal);
    operator.access().allow(Sender.OWNER.principal, Level.WRITE, "app/");
    operator.access().allow(Sender.OWNER_TOKEN.principal, Level.WRITE, "app/");
    Stream.of(
            Sender.DENIED_TOKEN,
            Sender.UNPRIVILEGED_TOKEN,
            Sender.OWNER_TOKEN,
            Sender.OPERATOR_TOKEN)
        .forEach(sender -> TOKENS.put(sender, issue(sender)));
    mount("mounts/kv1", "kv");
    mount("mounts/transit", "transit");
    connection(0, Sender.OPERATOR).send("POST", "/v1/transit/keys/k", "");
    mount("auth/taken", "jwt");
    mount("auth/approle", "approle");
    connection(0, Sender.OPERATOR).send("POST", "/v1/auth/approle/role/web", "");
    mount("auth/jwt", "jwt");
    mount("auth/oidc", "oidc");
    mount("auth/kubernetes", "kubernetes");
  }

  private static void mount(String path, String type) {
    String body = Json.write(Map.of("type", type));
    assertThat(connection(0, Sender.OPERATOR).send("POST", "/v1/sys/" + path, body).statusCode())
        .isEqualTo(204);
  }

  @AfterAll
  static void stop() throws IOException {
    operator.close();
    cluster.close();
  }

  @Test
  void every_route_has_an_expectation_and_the_native_paths_are_reserved() throws IOException {
    Server server = new ScriptedFollower(Features.ALL).member.server;
    InitService init = new InitService(InMemoryMember.unavailable(InitService.Initializer.class));
    StandbyService standby =
        new StandbyService(() -> new Fault(ClusterError.NOT_INITIALIZED, ""), Optional::empty);
    Set<String> declared = new HashSet<>();
    declared.addAll(ConsoleFiles.routes().declared());
    declared.addAll(server.nativeRoutes().declared());
    declared.addAll(NativeApi.ofStandby(standby, init).declared());
    declared.addAll(server.vaultRoutes().declared());
    declared.addAll(VaultApi.ofStandby(standby).declared());

    assertThat(RouteExpectation.all().map(RouteExpectation::route))
        .containsExactlyInAnyOrderElementsOf(declared);
    assertThat(server.nativeRoutes().declared())
        .as("Native routes, whose paths no mount may take")
        .map(route -> route.substring(route.indexOf(' ') + 1))
        .filteredOn(path -> path.startsWith("/v1/"))
        .allMatch(RouteAccessTest::isReserved);
  }

  @TestFactory
  Stream<DynamicTest> every_route_admits_its_audience_and_audits_everyone_else()
      throws IOException {
    return RouteExpectation.all()
        .map(
            expected ->
                dynamicTest(
                    expected.route(),
                    () -> {
                      // A rotation starts work in the background, which must not be blamed on a
                      // denial.
                      checkDenials(expected);
                      checkAll(expected, true);
                      Deadline.await(
                          () -> "re-encryption ends", () -> operator.keys().leftToReencrypt() == 0);
                    }));
  }

  private static void checkDenials(RouteExpectation expected) throws IOException {
    long before = revision();
    checkAll(expected, false);
    if (expected.audit().equals("write")) {
      assertThat(revision())
          .as("The revision after denying %s", expected.route())
          .isEqualTo(before);
    }
  }

  private static void checkAll(RouteExpectation expected, boolean authorized) throws IOException {
    for (int member = 0; member < cluster.size(); member++) {
      for (Sender sender : Sender.values()) {
        if (isAuthorized(expected, sender) == authorized) {
          check(expected, member, sender);
        }
      }
    }
  }

  private static boolean isAuthorized(RouteExpectation expected, Sender sender) {
    return sender.name().matches(requireNonNull(AUDIENCES.get(expected.audience())));
  }

  private static void check(RouteExpectation expected, int member, Sender sender)
      throws IOException {
    boolean isAuthorized = isAuthorized(expected, sender);
    boolean ignoresTokens = expected.audience().endsWith("-cert");
    if (isAuthorized && expected.audience().equals("owner")) {
      operator.put("app/a", "1");
      operator.put("app/a", "2");
    }
    String[] headers = headers(sender, expected);
    Path auditLog = requireNonNull(cluster.node(member).auditLog);
    long auditedBefore = Files.size(auditLog);

    HttpResponse<?> response =
        connection(member, sender)
            .open(
                expected.method(),
                expected.target().replace("SENDER", sender.name()),
                expected.body().replace("SENDER", sender.name()),
                headers);

    String principal = ignoresTokens && !sender.hasCertificate ? "" : sender.principal;
    List<String> result =
        isAuthorized ? result(expected, member, sender) : denial(expected, sender, principal);
    List<String> outcomes = new ArrayList<>();
    if (isAuthorized && expected.audit().equals("write")) {
      outcomes.add("started");
    }
    // Unauthenticated requests are only counted.
    boolean isRejected = !isAuthorized || expected.audit().equals("refusal");
    if (isRejected ? !principal.isEmpty() : !expected.audit().equals("denials")) {
      outcomes.add(result.get(1));
    }
    String description = "%s as %s on member %s".formatted(expected.route(), sender, member);
    assertThat(response.statusCode()).as(description).hasToString(result.get(0));
    assertThat(response.headers().allValues("Cache-Control"))
        .as(description)
        .containsExactly("no-store");
    List<AuditRecord> records = recordsAfter(auditLog, auditedBefore);
    if (expected.audience().equals("owner")) {
      assertThat(records)
          .as(description)
          .allMatch(record -> record.resources().get(0).matches("(secret/)?app.*"));
    }
    assertThat(records)
        .as(description)
        .map(record -> List.of(record.principal(), record.operation(), record.outcome()))
        .isEqualTo(
            Lists.transform(
                outcomes, outcome -> List.of(principal, expected.operation(), outcome)));
  }

  private static long revision() {
    return Json.read(cluster.node(0).http().get("/v1/revision").body(), Api.WriteResponse.class)
        .revision();
  }

  /** Returns the expected status and audit outcome for an authorized sender. */
  private static List<String> result(RouteExpectation expected, int member, Sender sender) {
    List<String> result = Splitter.on(' ').splitToList(expected.result() + " ok");
    return switch (result.get(0)) {
      case "standby" -> List.of(member == cluster.leader() ? "200" : "429", "ok");
      case "consumes" -> List.of("204", "ok");
      case "token" ->
          sender.hasCertificate
              ? List.of("400", "TOKEN_NOT_FOUND")
              : List.of("400", "TOKEN_NOT_RENEWABLE");
      default -> result;
    };
  }

  private static List<String> denial(RouteExpectation expected, Sender sender, String principal) {
    if (!principal.isEmpty()) {
      return List.of("403", "NOT_PERMITTED");
    }
    boolean isVault = expected.target().startsWith("/v1/") && !isReserved(expected.target());
    boolean hasNoCredential = sender == Sender.ANONYMOUS || expected.audience().endsWith("-cert");
    return List.of(
        isVault ? "403" : "401", hasNoCredential ? "NOT_AUTHENTICATED" : "TOKEN_UNKNOWN");
  }

  private static boolean isReserved(String target) {
    return ReservedPaths.isNative(
        Splitter.on('?').splitToList(target).get(0).substring("/v1/".length()));
  }

  private static String[] headers(Sender sender, RouteExpectation expected) {
    if (sender.hasCertificate || sender == Sender.ANONYMOUS) {
      return new String[0];
    }
    String token =
        switch (sender) {
          case INVALID_TOKEN -> "pawl_invalid";
          case REVOKED_TOKEN -> revokedToken;
          default ->
              expected.result().equals("consumes") && isAuthorized(expected, sender)
                  ? issue(sender)
                  : requireNonNull(TOKENS.get(sender));
        };
    return new String[] {"Authorization", "Bearer " + token};
  }

  private static String issue(Sender sender) {
    boolean isOperator = sender == Sender.OPERATOR_TOKEN || sender == Sender.DENIED_TOKEN;
    return operator.access().createToken(sender.principal, isOperator, Optional.empty()).token();
  }

  private static TestHttpClient connection(int member, Sender sender) {
    return CONNECTIONS.computeIfAbsent(
        member + " " + (sender.hasCertificate ? sender : "no certificate"),
        any -> new TestHttpClient(cluster.node(member).port(), tls(sender)));
  }

  private static SSLContext tls(Sender sender) {
    if (!sender.hasCertificate) {
      return Credentials.trusting(cluster.memberCa().file());
    }
    TestCa ca = sender == Sender.MEMBER ? cluster.memberCa() : cluster.clientCa();
    return Credentials.of(ca.issue(sender.principal).withAuthorities(cluster.memberCa().file()))
        .context();
  }

  private static List<AuditRecord> recordsAfter(Path auditLog, long offset) throws IOException {
    return MoreFiles.asByteSource(auditLog)
        .slice(offset, Long.MAX_VALUE)
        .asCharSource(UTF_8)
        .readLines()
        .stream()
        .map(line -> Json.read(line, AuditRecord.class))
        // The second node may still be completing its join.
        .filter(record -> !record.principal().equals("n2"))
        .filter(record -> record.count().isEmpty())
        .toList();
  }
}

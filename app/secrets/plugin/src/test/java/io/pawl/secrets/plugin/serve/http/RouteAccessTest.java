// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.common.base.Splitter;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.io.MoreFiles;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.pawl.core.internal.protocol.Api;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.protocol.tls.TestCa;
import io.pawl.core.internal.protocol.tls.TlsFiles;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.api.AccessApi;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.client.PawlClient;
import io.pawl.secrets.console.ConsoleFiles;
import io.pawl.secrets.plugin.Features;
import io.pawl.secrets.plugin.harness.TestCluster;
import io.pawl.secrets.plugin.harness.UninitializedNode;
import io.pawl.secrets.server.ScriptedFollower;
import io.pawl.secrets.server.Server;
import io.pawl.secrets.server.audit.AuditRecord;
import io.pawl.secrets.server.http.vault.VaultApi;
import io.pawl.secrets.server.service.access.ReservedPaths;
import io.pawl.secrets.server.service.cluster.StandbyService;
import java.io.IOException;
import java.io.UncheckedIOException;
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
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tries every route as every kind of principal, on the leader and on a follower. The routes come
 * from the route tables, and the expected behavior is specified independently in {@code
 * routes.txt}.
 */
@SuppressWarnings("NullAway.Init") // NullAway does not know that start() runs first.
final class RouteAccessTest {
  @TempDir Path directory;
  private TestCluster cluster;
  private PawlClient operator;

  /** The member that receives the requests. */
  private int member;

  private final Map<Sender, String> tokens = new HashMap<>();
  private final Map<Sender, SSLContext> contexts = new HashMap<>();
  private final Map<Sender, BlockingConnection> connections = new HashMap<>();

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

  private void start(String... engines) throws IOException {
    cluster = new TestCluster(directory, TestCluster.Kind.AUDITED, engines);
    operator = cluster.client(0);
    AccessApi.CreateTokenResponse revoked =
        operator.access().createToken("ops", true, Optional.empty());
    tokens.put(Sender.REVOKED_TOKEN, revoked.token());
    tokens.put(Sender.INVALID_TOKEN, "pawl_invalid");
    operator.access().revokeToken(revoked.id());
    operator.access().deny(Sender.DENIED_OPERATOR.principal);
    operator.access().denyNew("app:" + Sender.DENIED_TOKEN.principal);
    operator.access().allow("app:" + Sender.OWNER.principal, Level.WRITE, "secret/app/");
    operator.access().allow("app:" + Sender.OWNER_TOKEN.principal, Level.WRITE, "secret/app/");
    Stream.of(
            Sender.DENIED_TOKEN,
            Sender.UNPRIVILEGED_TOKEN,
            Sender.OWNER_TOKEN,
            Sender.OPERATOR_TOKEN)
        .forEach(sender -> tokens.put(sender, issue(sender)));
    mount("mounts/kv1", "kv");
    mount("mounts/transit", "transit");
    cluster.node(0).http().send("POST", "/v1/transit/keys/k", "");
    mount("auth/taken", "jwt");
    mount("auth/approle", "approle");
    cluster.node(0).http().send("POST", "/v1/auth/approle/role/web", "");
    mount("auth/jwt", "jwt");
    mount("auth/oidc", "oidc");
    mount("auth/kubernetes", "kubernetes");
  }

  private void mount(String path, String type) {
    String body = Json.write(Map.of("type", type));
    assertThat(cluster.node(0).http().send("POST", "/v1/sys/" + path, body).statusCode())
        .isEqualTo(204);
  }

  private void stop() {
    try {
      for (BlockingConnection connection : connections.values()) {
        connection.close();
      }
      operator.close();
      cluster.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void every_route_has_an_expectation_and_the_native_paths_are_reserved() throws IOException {
    Server server = new ScriptedFollower(Features.ALL).member.server;
    StandbyService standby = new StandbyService(new UninitializedNode());
    Set<String> declared = new HashSet<>();
    declared.addAll(ConsoleFiles.routes().declared());
    declared.addAll(server.nativeRoutes().declared());
    declared.addAll(UninitializedNode.nativeRoutes().declared());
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
    start("mvstore");
    member = cluster.leader();
    return testsOfEveryRoute();
  }

  @TestFactory
  @Tag("faults")
  Stream<DynamicTest> a_follower_admits_and_audits_the_same_requests() throws IOException {
    start("mvstore", "mvstore");
    member = 1 - cluster.leader();
    return testsOfEveryRoute();
  }

  private Stream<DynamicTest> testsOfEveryRoute() throws IOException {
    return RouteExpectation.all()
        .onClose(this::stop)
        .map(
            expected ->
                dynamicTest(
                    expected.route(),
                    () -> {
                      // A rotation starts work in the background, which must not be blamed on a
                      // denial.
                      checkDenials(expected);
                      checkAdmissions(expected);
                      Deadline.await(
                          () -> "re-encryption ends", () -> operator.keys().leftToReencrypt() == 0);
                    }));
  }

  private static boolean isAuthorized(RouteExpectation expected, Sender sender) {
    return sender.name().matches(requireNonNull(AUDIENCES.get(expected.audience())));
  }

  /** Sends all requests at once, so that they share read barriers. */
  private void checkDenials(RouteExpectation expected) throws IOException {
    boolean isWrite = expected.audit().equals("write");
    long before = isWrite ? revision() : 0;
    check(expected, senders(expected, false));
    if (isWrite) {
      assertThat(revision())
          .as("The revision after denying %s", expected.route())
          .isEqualTo(before);
    }
  }

  private void checkAdmissions(RouteExpectation expected) throws IOException {
    boolean needsValue = expected.audience().equals("owner");
    boolean isValueIntact = false;
    for (Sender sender : senders(expected, true)) {
      if (needsValue && !isValueIntact) {
        operator.put("secret/app/a", "1");
        operator.put("secret/app/a", "2");
      }
      check(expected, List.of(sender));
      isValueIntact = !expected.audit().equals("write");
    }
  }

  private static List<Sender> senders(RouteExpectation expected, boolean authorized) {
    return Stream.of(Sender.values())
        .filter(it -> isAuthorized(expected, it) == authorized)
        .toList();
  }

  private void check(RouteExpectation expected, List<Sender> senders) throws IOException {
    List<Optional<String>> presented =
        senders.stream().map(sender -> token(sender, expected)).toList();
    Path auditLog = requireNonNull(cluster.node(member).auditLog);
    long auditedBefore = Files.size(auditLog);

    for (int i = 0; i < senders.size(); i++) {
      Sender sender = senders.get(i);
      connection(sender)
          .send(expected.method(), expected.target(), presented.get(i), expected.body());
    }
    ListMultimap<String, String> outcomes = ArrayListMultimap.create();
    for (Sender sender : senders) {
      outcomes.putAll(principal(expected, sender), checkResponse(expected, sender));
    }

    ListMultimap<String, String> audited = ArrayListMultimap.create();
    String description = "%s as %s on member %s".formatted(expected.route(), senders, member);
    for (AuditRecord record : recordsAfter(auditLog, auditedBefore)) {
      audited.put(record.principal(), record.outcome());
      assertThat(record.operation()).as(description).isEqualTo(expected.operation());
      if (expected.audience().equals("owner")) {
        assertThat(record.resources().get(0)).as(description).matches("(secret/)?app.*");
      }
    }
    assertThat(audited).as(description).isEqualTo(outcomes);
  }

  private static String principal(RouteExpectation expected, Sender sender) {
    boolean ignoresTokens = expected.audience().endsWith("-cert");
    return ignoresTokens && !sender.hasCertificate ? "" : sender.principal;
  }

  /** Receives and checks a response, and returns the outcomes that must have been audited. */
  private List<String> checkResponse(RouteExpectation expected, Sender sender) throws IOException {
    BlockingConnection.Head response = connection(sender).receive(expected.method());
    boolean isAuthorized = isAuthorized(expected, sender);
    String principal = principal(expected, sender);
    List<String> result =
        isAuthorized ? result(expected, sender) : denial(expected, sender, principal);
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
    assertThat(response.status()).as(description).hasToString(result.get(0));
    assertThat(response.headers().getAll("Cache-Control"))
        .as(description)
        .containsExactly("no-store");
    return outcomes;
  }

  private long revision() {
    return Json.read(cluster.node(0).http().get("/v1/revision").body(), Api.WriteResponse.class)
        .revision();
  }

  /** Returns the expected status and audit outcome for an authorized sender. */
  private List<String> result(RouteExpectation expected, Sender sender) {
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

  private Optional<String> token(Sender sender, RouteExpectation expected) {
    if (sender.hasCertificate || sender == Sender.ANONYMOUS) {
      return Optional.empty();
    }
    boolean isConsumed = expected.result().equals("consumes") && isAuthorized(expected, sender);
    return Optional.of(isConsumed ? issue(sender) : requireNonNull(tokens.get(sender)));
  }

  private String issue(Sender sender) {
    boolean isOperator = sender == Sender.OPERATOR_TOKEN || sender == Sender.DENIED_TOKEN;
    return operator.access().createToken(sender.principal, isOperator, Optional.empty()).token();
  }

  private BlockingConnection connection(Sender sender) throws IOException {
    BlockingConnection connection = connections.get(sender);
    if (connection == null || connection.isClosed()) {
      connection =
          new BlockingConnection(
              cluster.node(member).port(), contexts.computeIfAbsent(sender, this::tls));
      connections.put(sender, connection);
    }
    return connection;
  }

  private SSLContext tls(Sender sender) {
    SslContextBuilder tls =
        SslContextBuilder.forClient()
            .sslProvider(SslProvider.JDK)
            .keyStoreType("JKS")
            .trustManager(cluster.memberCa().file().toFile());
    if (sender.hasCertificate) {
      TestCa ca = sender == Sender.MEMBER ? cluster.memberCa() : cluster.clientCa();
      TlsFiles files = ca.issue(sender.principal);
      tls.keyManager(files.certificate().toFile(), files.key().toFile());
    }
    try {
      return ((JdkSslContext) tls.build()).context();
    } catch (SSLException e) {
      throw new UncheckedIOException(e);
    }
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

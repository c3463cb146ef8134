// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.serve.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.KekSource;
import io.pawl.core.Node;
import io.pawl.core.NodeBuilder;
import io.pawl.core.harness.Attempt;
import io.pawl.core.internal.protocol.MemberApi;
import io.pawl.core.internal.protocol.Problem;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.TestDirectories;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.ports.support.ResourceStack;
import io.pawl.ports.testkit.Deadline;
import io.pawl.secrets.plugin.harness.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Sends the same requests of a member to the core's listener and to the secret store's. */
@Execution(ExecutionMode.CONCURRENT)
final class PeerRoutesTest {
  private static final String OK = "OK";
  private static final String OTHER_CLUSTER = "00000000000000000000000000000001";

  enum Listener {
    CORE,
    SECRET_STORE
  }

  @TempDir Path directory;
  private final ResourceStack running = new ResourceStack();
  private TestNode node;

  @BeforeEach
  void configure() {
    node = new TestNode(directory);
    node.engine = "mvstore";
  }

  @AfterEach
  void stop() {
    running.close();
  }

  @ParameterizedTest
  @EnumSource
  void a_member_serves_every_route_and_checks_its_input(Listener listener) {
    MemberApi.MemberReport self = startCluster(listener, running);

    assertGet("/v1/status", OK);
    assertGet("/v1/members", OK);
    assertGet("/v1/digest?index=1", OK);
    assertGet("/v1/digest", OK);
    assertGet("/v1/digest?index=x", "INPUT_MALFORMED");
    assertGet("/v1/keys/ring", OK);
    assertGet("/v1/keys/needed?key=1&member=" + self.id(), OK);
    assertGet("/v1/keys/needed?key=1&member=other-1", "INPUT_MALFORMED");
    assertGet("/v1/keys/needed?member=" + self.id(), "INPUT_MALFORMED");
    assertPost("/v1/compaction?member=" + self.id(), "", OK);
    assertPost("/v1/compaction?member=other-1", "", "INPUT_MALFORMED");
    assertPost("/v1/members", confirmation(self, self.cluster().orElseThrow()), OK);
    assertPost("/v1/members", confirmation(self, OTHER_CLUSTER), "STATE_MISMATCH");
    assertPost("/v1/members", "{}", "INPUT_MALFORMED");
    assertPost("/v1/cluster/promise", promise(self.cluster().orElseThrow()), "RECOVERY_REFUSED");
    assertPost("/v1/cluster/promise", promise(OTHER_CLUSTER), "STATE_MISMATCH");
    assertThat(node.http().get("/v1/digest?index=x").body()).contains("?index must be a number.");
  }

  @ParameterizedTest
  @EnumSource
  void a_suspended_member_only_reports_and_promises(Listener listener) throws IOException {
    MemberApi.MemberReport self;
    try (ResourceStack original = new ResourceStack()) {
      self = startCluster(listener, original);
    }
    TestDirectories.copy(node.data, directory.resolve("copy"));
    node.data = directory.resolve("copy");
    launch(listener, running);
    String cluster = self.cluster().orElseThrow();

    assertGet("/v1/status?suspended=true", OK);
    assertGet("/v1/members", OK);
    assertGet("/v1/digest?index=1", "MEMBER_SUSPENDED");
    assertGet("/v1/keys/ring", "MEMBER_SUSPENDED");
    assertGet("/v1/keys/needed?key=1&member=" + self.id(), "MEMBER_SUSPENDED");
    assertPost("/v1/compaction?member=" + self.id(), "", "MEMBER_SUSPENDED");
    assertPost("/v1/members", confirmation(self, cluster), "MEMBER_SUSPENDED");
    assertPost("/v1/cluster/promise", promise(cluster), OK);
    assertGet("/v1/status", "MEMBER_SUSPENDED");
  }

  @ParameterizedTest
  @EnumSource
  void a_member_need_not_list_a_node_that_joins(Listener listener) {
    String cluster = startCluster(listener, running).cluster().orElseThrow();

    assertPost("/v1/members", joinOfStranger(cluster), "RELEASE_TOO_OLD");
    assertPost("/v1/members", joinOfStranger(OTHER_CLUSTER), "STATE_MISMATCH");
  }

  /** Its release is too old, so that no listener starts a membership change. */
  private static String joinOfStranger(String cluster) {
    return Json.write(
        new MemberApi.JoinRequest(
            cluster, "n2-1", "a:1", "a:2", /* member= */ false, /* supportedVersion= */ 1));
  }

  @CanIgnoreReturnValue
  private MemberApi.MemberReport startCluster(Listener listener, ResourceStack resources) {
    if (listener == Listener.CORE) {
      var unused = core().create();
      resources.add(startCore()).awaitReady(Deadline.TIMEOUT);
    } else {
      resources.add(node).start();
    }
    node.awaitAccepted();
    return node.http().status();
  }

  private void launch(Listener listener, ResourceStack resources) {
    if (listener == Listener.CORE) {
      resources.add(startCore());
    } else {
      resources.add(node).launch();
    }
  }

  private Node startCore() {
    return core().database(Node.databaseIdOf(node.data).orElse("0123456789abcdef")).start();
  }

  private NodeBuilder core() {
    return Node.builder()
        .name(node.name)
        .data(node.data)
        .kek(KekSource.file(node.kek))
        .store(node.engine)
        .listen(node.listen.toString(), node.httpAddress().toString())
        .peers(node.httpAddress().toString())
        .allowAnyLocalUserToReadKeysAndDeleteRows();
  }

  private static String confirmation(MemberApi.MemberReport member, String cluster) {
    return Json.write(
        new MemberApi.JoinRequest(
            cluster,
            member.id(),
            member.address(),
            member.listen(),
            /* member= */ true,
            ClusterVersion.SUPPORTED.value()));
  }

  private static String promise(String cluster) {
    return Json.write(new MemberApi.PromiseRequest(cluster, "n2"));
  }

  private void assertGet(String target, String outcome) {
    assertOutcome("GET", target, "", outcome);
  }

  private void assertPost(String target, String body, String outcome) {
    assertOutcome("POST", target, body, outcome);
  }

  private void assertOutcome(String method, String target, String body, String outcome) {
    Attempt response = node.http().attempt(method, target, body);

    assertThat(outcomeOf(response)).as("%s %s: %s", method, target, response).isEqualTo(outcome);
  }

  private static String outcomeOf(Attempt response) {
    return response.isSuccess()
        ? OK
        : Json.readResponse(response.body().getBytes(UTF_8), Problem.class).sentinel();
  }
}

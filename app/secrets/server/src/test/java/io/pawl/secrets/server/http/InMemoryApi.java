// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.reflect.Reflection;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.core.internal.replica.clock.ClockComparison;
import io.pawl.core.internal.replica.store.LocalStore;
import io.pawl.domain.key.KeyChange;
import io.pawl.domain.machine.ClusterVersion;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.LogPosition;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.Result;
import io.pawl.domain.machine.State;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.Member;
import io.pawl.ports.log.MemberRole;
import io.pawl.ports.log.ReplicatedLog;
import io.pawl.ports.log.RunningLog;
import io.pawl.ports.peers.RowCount;
import io.pawl.ports.support.SystemEntropy;
import io.pawl.ports.system.Entropy;
import io.pawl.ports.testkit.InMemoryCluster;
import io.pawl.ports.testkit.InMemoryLog;
import io.pawl.ports.testkit.VirtualTime;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.Server;
import io.pawl.secrets.server.audit.AuditRecord;
import io.pawl.secrets.server.pipeline.Account;
import io.pawl.secrets.server.pipeline.Caller;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.state.policy.Rule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Both APIs of a three-member cluster, in memory and in virtual time. Consecutive requests go to
 * different members, which apply the log at their own pace.
 */
public final class InMemoryApi {
  private static final List<Member> MEMBERS =
      Stream.of("n1", "n2", "n3").map(name -> new Member(name + "-1", name, name)).toList();

  /** A client with an operator's certificate. */
  public final Client operator = withCertificate("ops");

  private final VirtualTime time = new VirtualTime();
  private final List<Node> nodes = new ArrayList<>();
  private final InMemoryCluster cluster = new InMemoryCluster(time, new Random(1), MEMBERS);
  private final List<Proposal> proposals = new ArrayList<>();
  private final List<Feature> features;
  private final List<Routes> otherRoutes;
  private int requests;
  private boolean allClaimToLead;
  private Optional<Runnable> rival = Optional.empty();
  private Optional<Runnable> beforeNextProposal = Optional.empty();

  private record Node(
      InMemoryLog log,
      LocalStore store,
      StoreApplier applier,
      InMemoryMember member,
      Router router) {}

  /** A response with a JSON body, or with none. */
  public record Reply(int status, String body) {
    /** The value at a path such as {@code auth.policies}, or null if its last field is missing. */
    public @Nullable Object field(String path) {
      Object value = Json.read(body);
      for (String name : Splitter.on('.').split(path)) {
        assertThat(value).as("%s in %s", path, this).isInstanceOf(Map.class);
        value = ((Map<?, ?>) requireNonNull(value)).get(name);
      }
      return value;
    }

    public String text(String path) {
      return String.valueOf(field(path));
    }

    /** Asserts the status, and that the body contains some phrases. */
    @CanIgnoreReturnValue
    public Reply expect(int expectedStatus, String... phrases) {
      assertThat(status).as(body).isEqualTo(expectedStatus);
      Stream.of(phrases).forEach(phrase -> assertThat(body).contains(phrase));
      return this;
    }
  }

  /** Sends requests to paths below {@code /v1/}, with one credential. */
  public final class Client {
    private final Caller caller;
    private final HttpHeaders headers;

    private Client(Caller caller, HttpHeaders headers) {
      this.caller = caller;
      this.headers = headers;
    }

    public Client withHeader(String name, String value) {
      return new Client(caller, headers.copy().add(name, value));
    }

    /** Whom a member that has caught up charges for this client's requests. */
    public Account account() {
      time.runUntil(() -> time.await(nodes.get(0).log().readBarrier()));
      return nodes.get(0).member().pipeline.accountOf(caller);
    }

    public Reply get(String path) {
      return send("GET", path, "");
    }

    /** Sends a JSON object with alternating names and values. */
    public Reply post(String path, Object... fields) {
      Map<Object, Object> object = new LinkedHashMap<>();
      for (int i = 0; i < fields.length; i += 2) {
        object.put(fields[i], fields[i + 1]);
      }
      return send("POST", path, Json.write(object));
    }

    public Reply send(String method, String path, String body) {
      return time.await(start(method, path, body));
    }

    /** Sends a request to one particular member. */
    public Reply sendTo(int member, String method, String path, Bytes body) {
      return replyOf(time.await(serve(nodes.get(member), method, "/v1/" + path, body)));
    }

    /** Sends the same request to every member at once. */
    public List<Reply> race(String method, String path, String body) {
      List<CompletableFuture<Reply>> started =
          Stream.generate(() -> start(method, path, body)).limit(nodes.size()).toList();
      return started.stream().map(time::await).toList();
    }

    private CompletableFuture<Reply> start(String method, String path, String body) {
      return serve(method, "/v1/" + path, body).thenApply(Client::replyOf);
    }

    private static Reply replyOf(Response response) {
      return new Reply(response.status(), response.body().decodeUtf8().orElseThrow());
    }

    /** Sends a request to any path. The body of a stream is its first chunk. */
    public Response exchange(String method, String target, String body) {
      Response response = time.await(serve(method, target, body));
      Bytes content = response.chunks().map(it -> time.await(it.get())).orElse(response.body());
      return new Response(response.status(), response.headers(), content, Optional.empty());
    }

    private CompletableFuture<Response> serve(String method, String target, String body) {
      return serve(nodes.get(requests++ % nodes.size()), method, target, Bytes.utf8(body));
    }

    private CompletableFuture<Response> serve(Node node, String method, String target, Bytes body) {
      Call call = new Call(method, target, headers, body, node.member().lease(caller));
      return node.router().serve(call, caller, Runnable::run);
    }
  }

  public InMemoryApi(List<Feature> features) {
    this(features, List.of());
  }

  /** Starts a cluster that also serves other routes, which take precedence over the APIs. */
  public InMemoryApi(List<Feature> features, List<Routes> otherRoutes) {
    this.features = features;
    this.otherRoutes = otherRoutes;
    MEMBERS.forEach(
        member -> nodes.add(start(member, TestStates.newStore(Server.catalogOf(features)))));
    time.runUntil(() -> nodes.get(0).log().leader().isPresent());
    KeyChange.Bootstrap keys = nodes.get(0).member().firstKeys();
    commit(
        List.of(
            new KeyChange.Bootstrap(
                keys.createdAt(),
                keys.storage(),
                keys.raft(),
                keys.cohort(),
                ClusterVersion.SUPPORTED,
                Optional.empty())));
    nodes.forEach(this::adoptKeys);
  }

  /** Registers an epoch, without which a leader appends nothing. */
  private void adoptKeys(Node node) {
    time.runUntil(() -> time.await(node.log().readBarrier()));
    time.await(node.member().replica.keys().maintenance().adoptLatestKeys());
  }

  private Node start(Member self, LocalStore store) {
    List<InMemoryLog> started = new ArrayList<>();
    InMemoryMember member =
        new InMemoryMember(
            features,
            self,
            store,
            log -> {
              started.add(cluster.start(self, log.applier(), log.cipher(), log.notReadyReason()));
              return withRival(started.get(0));
            },
            time,
            new SystemEntropy());
    List<Routes> routes = new ArrayList<>(otherRoutes);
    routes.addAll(List.of(member.server.vaultRoutes(), member.server.nativeRoutes()));
    Router router =
        new Router(member.pipeline, routes, new OriginCheck(Optional.empty()), response -> {});
    return new Node(started.get(0), store, member.replica.storage().applier(), member, router);
  }

  private RunningLog withRival(RunningLog log) {
    return Reflection.newProxy(
        RunningLog.class,
        (proxy, method, arguments) -> {
          if (method.getName().equals("propose")) {
            proposals.add((Proposal) arguments[0]);
            Optional<Runnable> once = beforeNextProposal;
            beforeNextProposal = Optional.empty();
            once.ifPresent(Runnable::run);
          }
          if (method.getName().equals("propose") || method.getName().equals("readBarrier")) {
            Optional<Runnable> running = rival;
            rival = Optional.empty();
            running.ifPresent(Runnable::run);
            rival = running;
          }
          return allClaimToLead && method.getName().equals("status")
              ? new ReplicatedLog.Status(MemberRole.LEADER, 0, 0, 0, new LogPosition(0, 0))
              : method.invoke(log, arguments);
        });
  }

  /**
   * Sends a request that loses every race: the rival's requests complete just before each of its
   * proposals and read barriers.
   */
  public Reply against(Runnable rivalRequests, Supplier<Reply> request) {
    rival = Optional.of(rivalRequests);
    try {
      return request.get();
    } finally {
      rival = Optional.empty();
    }
  }

  /** Runs requests once, after the next write has been authorized and before it is proposed. */
  public void beforeNextProposal(Runnable requests) {
    beforeNextProposal = Optional.of(requests);
  }

  /** A client without a credential. */
  public Client anonymous(String address) {
    return new Client(
        new Caller(address, Optional.empty(), Optional.empty()), new DefaultHttpHeaders());
  }

  public Client withCertificate(String name) {
    return new Client(InMemoryMember.certificate(name), new DefaultHttpHeaders());
  }

  public Client withMemberCertificate(String name) {
    Caller.Certificate certificate =
        new Caller.Certificate(name, /* isMember= */ true, Long.MAX_VALUE);
    return new Client(
        new Caller("10.0.0.1", Optional.of(certificate), Optional.empty()),
        new DefaultHttpHeaders());
  }

  public Client withToken(String secret) {
    return new Client(
        InMemoryMember.token(secret), new DefaultHttpHeaders().add("X-Vault-Token", secret));
  }

  /** A client with the token that a response has issued. */
  public Client withToken(Reply issued) {
    return withToken(issued.expect(200).text("auth.client_token"));
  }

  public void putPolicy(String name, Rule... rules) {
    operator.post("sys/policies/acl/" + name, "policy", Joiner.on('\n').join(rules)).expect(204);
  }

  /** Writes a row to every member's store, without a command. */
  public void plantRow(Bytes key, Bytes row) {
    nodes.forEach(node -> node.store().commit(Map.of(key, Optional.of(row))));
  }

  /** Commits commands directly, which is faster than a request for each. */
  public void commit(List<Command> commands) {
    Entropy entropy = new SystemEntropy();
    InMemoryLog log = nodes.get(0).log();
    long revision = nodes.get(0).applier().revision();
    List<Proposal> batch =
        commands.stream()
            .map(command -> new Proposal(entropy.requestId(revision), command))
            .toList();
    proposals.addAll(batch);
    List<CompletableFuture<Result>> results = batch.stream().map(log::propose).toList();
    results.forEach(result -> time.await(result).orThrow());
  }

  /** Keeps the followers from applying the log for a while. They still serve requests. */
  public void pauseFollowers(Duration duration) {
    for (int i = 0; i < nodes.size(); i++) {
      InMemoryLog log = nodes.get(i).log();
      log.setPaused(!log.leader().orElseThrow().equals(MEMBERS.get(i)));
      var unused = time.after(duration).thenRun(() -> log.setPaused(false));
    }
  }

  /** Restarts a member, which replays the whole log if it has lost its store. */
  public void restart(int member, boolean losesStore) {
    Node old = nodes.get(member);
    old.log().close();
    nodes.set(
        member,
        start(
            MEMBERS.get(member),
            losesStore ? TestStates.newStore(Server.catalogOf(features)) : old.store()));
    adoptKeys(nodes.get(member));
  }

  /** Sets the rows that the members report. */
  public void reportRows(RowCount rows) {
    nodes.forEach(node -> node.member().rows = rows);
  }

  /** The first member's applier, once it has every acknowledged write. */
  StoreApplier currentApplier() {
    time.runUntil(() -> time.await(nodes.get(0).log().readBarrier()));
    return nodes.get(0).applier();
  }

  public void advance(Duration duration) {
    time.await(time.after(duration));
  }

  /** Starts every member's background jobs, as its timers would, and lets the cluster settle. */
  public void runJobs() {
    startJobs();
    advance(Duration.ofSeconds(10));
  }

  /** Returns as soon as the jobs have been started. */
  public void startJobs() {
    advance(Duration.ofSeconds(1));
    nodes.forEach(node -> node.member().jobs.forEach(job -> job.action().run()));
  }

  /** Runs the jobs on all members at once, as if each believed that it is the leader. */
  public void runJobsOnRivalLeaders() {
    allClaimToLead = true;
    runJobs();
    allClaimToLead = false;
  }

  /** Makes every member find that the others' clocks are this far ahead of its own. */
  public void disputeClocks(Duration offset) {
    ClockComparison comparison = new ClockComparison(List.of(offset, offset), 0);
    nodes.forEach(node -> node.member().environment.clock().observe(comparison, time.millis()));
  }

  public void deposeLeader() {
    cluster.deposeLeader();
  }

  VirtualTime time() {
    return time;
  }

  Router leadersRouter() {
    return nodes.get(MEMBERS.indexOf(nodes.get(0).log().leader().orElseThrow())).router();
  }

  public Routes nativeRoutes() {
    return nodes.get(0).member().server.nativeRoutes();
  }

  /** What each member has applied. */
  public List<State> states() {
    return nodes.stream().map(node -> node.applier().readableState()).toList();
  }

  /** Everything that has been proposed, starting with the bootstrap. */
  public List<Proposal> proposals() {
    return List.copyOf(proposals);
  }

  /** The audit records of all members. */
  public List<AuditRecord> auditLog() {
    return nodes.stream().flatMap(node -> node.member().auditLog.stream()).toList();
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.http;

import static io.pawl.app.service.InMemoryMember.path;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.pawl.app.fuzz.Errors;
import io.pawl.app.fuzz.FixedEntropy;
import io.pawl.app.http.v1.NativeApi;
import io.pawl.app.http.vault.VaultApi;
import io.pawl.app.pipeline.Caller;
import io.pawl.app.pipeline.MountLookups;
import io.pawl.app.pipeline.Operation;
import io.pawl.app.pipeline.Request;
import io.pawl.app.replica.StoreApplier;
import io.pawl.app.service.AccessFixtures;
import io.pawl.app.service.InMemoryMember;
import io.pawl.app.service.Services;
import io.pawl.app.service.cluster.BackupService;
import io.pawl.app.service.cluster.InitService;
import io.pawl.app.service.transit.KeyPath;
import io.pawl.app.service.values.Edit;
import io.pawl.domain.Command;
import io.pawl.domain.Proposal;
import io.pawl.domain.RequestId;
import io.pawl.domain.State;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.mount.Level;
import io.pawl.domain.mount.Mount;
import io.pawl.domain.value.ValueChange.Condition;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.JwtVerifier;
import io.pawl.ports.Member;
import io.pawl.ports.TokenReviewer;
import io.pawl.ports.testkit.InMemoryCluster;
import io.pawl.ports.testkit.InMemoryLog;
import io.pawl.ports.testkit.InMemoryStore;
import io.pawl.ports.testkit.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** A new one-member cluster in memory, with both APIs, two tokens, two values and a transit key. */
final class FuzzedMember {
  static final String APPLICATION_TOKEN = "app-token";
  static final String OPERATOR_TOKEN = "ops-token";

  /** The plaintext of {@code ops/a}, which the application may not read. */
  static final String SECRET = "for-operators-only";

  private static final Member SELF = new Member("n1-1", "127.0.0.1:1", "127.0.0.1:2");

  private final VirtualTime time = new VirtualTime();
  private final List<Proposal> proposals = new ArrayList<>();
  private final List<Fault> errors = new ArrayList<>();
  private final StoreApplier applier = InMemoryMember.applier(new InMemoryStore());
  private final InMemoryLog log;
  private final InMemoryMember member;
  private final Router router;
  private boolean hasServedWatch;

  FuzzedMember() {

    log = new InMemoryCluster(time, new Random(1), List.of(SELF)).start(SELF, applier);
    member = new InMemoryMember(SELF, log, applier, time, new FixedEntropy());
    time.runUntil(() -> log.leader().isPresent());
    time.await(member.bootstrap()).orThrow();
    createToken(APPLICATION_TOKEN, "app", false);
    createToken(OPERATOR_TOKEN, "ops", true);
    commit(AccessFixtures.allow("app", Level.WRITE, "app/"));
    put("app/a", "{\"a\":{\"b\":1}}");
    put("ops/a", SECRET);
    commit(
        new Command.AddMount(new Mount("transit/", 0, Mount.Type.TRANSIT, Mount.Settings.UNSET)));
    Mount transit = new State(applier.readableState()).mounts().get("transit/").orElseThrow();
    run(member.transitKeys.create(new KeyPath(transit, "k"), 0));
    log.setObserver((proposal, result) -> proposals.add(proposal));

    Services services =
        member.services(
            withoutDisk(BackupService.Spool.class),
            withoutDisk(JwtVerifier.class),
            withoutDisk(TokenReviewer.class));
    InitService init = new InitService(withoutDisk(InitService.Initializer.class));
    router =
        new Router(
            member.pipeline,
            List.of(
                recordingErrors(VaultApi.ofMember(services, Member::http)),
                recordingErrors(NativeApi.ofMember(services, init))),
            new OriginCheck(Optional.of("localhost")),
            response -> {});
  }

  private void createToken(String secret, String name, boolean isOperator) {
    commit(AccessFixtures.create(AccessFixtures.token(secret, name, isOperator)));
  }

  private void commit(Command command) {
    time.await(log.propose(new Proposal(new RequestId(0, -1, applier.revision()), command)))
        .orThrow();
  }

  private void put(String name, String plaintext) {
    Edit.Store edit =
        new Edit.Store(path(name), Condition.NONE, "text/plain", Bytes.utf8(plaintext));
    run(member.writes.put(edit));
  }

  private <T> void run(Operation<T> operation) {
    Caller caller = InMemoryMember.OPERATOR;
    Request request =
        new Request(caller, "PUT /", Optional.empty(), 0, Runnable::run, member.lease(caller));
    InMemoryMember.resultOf(time.await(member.serve(request, () -> operation)));
  }

  /** A port that needs a data directory or a network, and so fails every call. */
  static <T> T withoutDisk(Class<T> port) {
    return Reflection.newProxy(
        port,
        (proxy, method, arguments) -> {
          throw new Fault(Sentinel.STORE_UNAVAILABLE, "This member has no data directory.");
        });
  }

  private Routes recordingErrors(Routes api) {
    Routes recording =
        new Routes(
            api::claims,
            (call, fault) -> {
              errors.add(fault);
              return api.error(call, fault);
            });
    recording.otherwise(
        call -> api.operation(call, MountLookups.in(new State(applier.readableState()))));
    return recording;
  }

  VirtualTime time() {
    return time;
  }

  Router router() {
    return router;
  }

  /**
   * Whether a request has changed the cluster, or left a watch behind on its connection's event
   * loop, which no longer runs. Otherwise the member can serve the next input too.
   */
  boolean hasChanged() {
    return hasServedWatch || !proposals.isEmpty() || !log.members().equals(List.of(SELF));
  }

  /** Asserts that every error was named, and that other members could decode every proposal. */
  void assertHealthy() {
    errors.forEach(Errors::assertNamed);
    errors.clear();
    hasServedWatch |=
        member.auditLog.stream().anyMatch(record -> record.operation().equals("value.watch"));
    member.auditLog.clear();
    assertThat(Proposal.decode(Proposal.encode(proposals)).orElseThrow()).isEqualTo(proposals);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.plugin.fuzz;

import static io.pawl.secrets.features.kv.ValueFixtures.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.pawl.core.internal.replica.StoreApplier;
import io.pawl.core.internal.replica.TestStates;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.Command;
import io.pawl.domain.machine.Proposal;
import io.pawl.domain.machine.RequestId;
import io.pawl.domain.machine.Result;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.log.Member;
import io.pawl.ports.testkit.InMemoryCluster;
import io.pawl.ports.testkit.InMemoryLog;
import io.pawl.ports.testkit.VirtualTime;
import io.pawl.secrets.api.Level;
import io.pawl.secrets.features.Providers;
import io.pawl.secrets.features.kv.ValueFixtures;
import io.pawl.secrets.features.kv.service.Edit;
import io.pawl.secrets.features.kv.service.ValueWrites;
import io.pawl.secrets.features.kv.state.ValueChange.Condition;
import io.pawl.secrets.features.transit.service.TransitCipher;
import io.pawl.secrets.features.transit.service.TransitKeyPath;
import io.pawl.secrets.features.transit.service.TransitKeyService;
import io.pawl.secrets.features.transit.state.TransitSlice;
import io.pawl.secrets.plugin.Features;
import io.pawl.secrets.server.AccessFixtures;
import io.pawl.secrets.server.InMemoryMember;
import io.pawl.secrets.server.http.OriginCheck;
import io.pawl.secrets.server.http.RouteProbes;
import io.pawl.secrets.server.http.Router;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.pipeline.Caller;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.pipeline.Request;
import io.pawl.secrets.server.spi.Feature;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.mount.MountChange;
import io.pawl.secrets.server.state.mount.MountTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A new one-member cluster in memory, with both APIs, two tokens, two values and a transit key. */
final class FuzzedMember {
  static final String APPLICATION_TOKEN = "app-token";
  static final String OPERATOR_TOKEN = "ops-token";

  /** The plaintext of {@code ops/a}, which the application may not read. */
  static final String SECRET = "for-operators-only";

  private static final List<Feature> FEATURES =
      Stream.concat(Stream.of(Providers.UNREACHABLE), Features.ALL.stream()).toList();
  private static final Member SELF = new Member("n1-1", "127.0.0.1:1", "127.0.0.1:2");

  private final VirtualTime time = new VirtualTime();
  private final List<Proposal> proposals = new ArrayList<>();
  private final List<Fault> errors = new ArrayList<>();
  private final StoreApplier applier;
  private final InMemoryLog log;
  private final InMemoryMember member;
  private final Router router;
  private boolean hasServedWatch;

  FuzzedMember() {

    InMemoryCluster cluster = new InMemoryCluster(time, new Random(1), List.of(SELF));
    member =
        new InMemoryMember(
            FEATURES,
            SELF,
            TestStates.newStore(Features.CATALOG),
            it -> cluster.start(SELF, it.applier(), it.cipher(), it.notReadyReason()),
            time,
            new FixedEntropy());
    log = (InMemoryLog) member.replica.consensus().log();
    applier = member.replica.storage().applier();
    time.runUntil(() -> log.leader().isPresent());
    time.await(member.bootstrap()).orThrow();
    time.await(member.replica.keys().maintenance().adoptLatestKeys());
    createToken(APPLICATION_TOKEN, "app", false);
    createToken(OPERATOR_TOKEN, "ops", true);
    commit(ValueFixtures.allow("app", Level.WRITE, "app/"));
    put("app/a", "{\"a\":{\"b\":1}}");
    put("ops/a", SECRET);
    commit(new MountChange.Add(new Mount("transit/", 0, TransitSlice.TYPE, Mount.Settings.UNSET)));
    Mount transit = MountTable.get(applier.readableState(), "transit/").orElseThrow();
    run(
        new TransitKeyService(member.server.require(TransitCipher.class))
            .create(new TransitKeyPath(transit, "k"), 0));
    log.setObserver(
        new InMemoryLog.Observer() {
          @Override
          public void proposed(Proposal proposal, CompletableFuture<Result> result) {
            proposals.add(proposal);
          }
        });

    router =
        new Router(
            member.pipeline,
            List.of(
                recordingErrors(member.server.vaultRoutes()),
                recordingErrors(member.server.nativeRoutes())),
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
    run(member.server.require(ValueWrites.class).put(edit));
  }

  private <T> void run(Operation<T> operation) {
    Caller caller = InMemoryMember.OPERATOR;
    Request request =
        new Request(caller, "PUT /", Optional.empty(), 0, Runnable::run, member.lease(caller));
    InMemoryMember.resultOf(time.await(member.serve(request, () -> operation)));
  }

  private Routes recordingErrors(Routes api) {
    return RouteProbes.reportingErrors(api, applier::readableState, errors::add);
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
    assertThat(Features.CATALOG.decodeEntry(Proposal.encode(proposals)).orElseThrow())
        .isEqualTo(proposals);
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.v1;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Lists;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.core.internal.replica.keys.KeyLifecycle;
import io.pawl.core.internal.replica.keys.Rekey;
import io.pawl.domain.key.ClusterId;
import io.pawl.domain.key.RingKey;
import io.pawl.domain.machine.Result.Done;
import io.pawl.domain.machine.StatePage;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.registry.Incarnation;
import io.pawl.domain.registry.LocalEpoch;
import io.pawl.domain.registry.NodeName;
import io.pawl.domain.registry.NodeSlot;
import io.pawl.domain.registry.RegistrationOutcome.Accepted;
import io.pawl.domain.registry.RegistrationResults;
import io.pawl.domain.registry.StoredRow;
import io.pawl.domain.registry.WriterKey;
import io.pawl.domain.registry.WriterRow;
import io.pawl.secrets.api.KeyApi;
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.keys.KeyService;
import io.pawl.secrets.server.service.keys.WriterService;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;

/** {@code /v1/keys} and {@code /v1/writers}. */
public record KeyRoutes(KeyService keys, WriterService writers) {

  public void addTo(Routes routes) {
    routes.get("/v1/keys", call -> keys.list().map(KeyRoutes::keyList));
    routes.post(
        "/v1/keys",
        call ->
            keys.rotate(call.json(KeyApi.RotateRequest.class).purpose())
                .map(
                    key ->
                        Response.json(
                            new KeyApi.RotateResponse(key.revision(), key.id().value()))));
    routes.post(
        "/v1/keys/rewrap",
        call ->
            keys.rewrap()
                .map(it -> Response.json(new KeyApi.RewrapResponse(it.revision(), it.keys()))));
    routes.put(
        "/v1/keys/schedule",
        call ->
            keys.scheduleRotation(
                    Duration.ofSeconds(call.json(KeyApi.Schedule.class).periodSeconds()))
                .map(Response::done));
    routes.post(
        "/v1/keys/retire",
        call -> keys.retire(keyId(call), !call.isTrue("defer_erasure")).map(Response::done));
    routes.post(
        "/v1/keys/rekey", call -> keys.rekey(call.number("since")).map(KeyRoutes::progress));

    routes.get("/v1/writers", this::listWriters);
    routes.post("/v1/writers/*", this::register);
  }

  private Operation<Response> listWriters(Call call) {
    String after = call.parameter("after").orElse("");
    checkArgument(after.matches("([0-9a-f]{4})?"), "?after must be a slot.");
    Optional<NodeSlot> slot =
        after.isEmpty()
            ? Optional.empty()
            : Optional.of(new NodeSlot(HexFormat.fromHexDigits(after)));
    return writers.list(keyId(call), slot).map(KeyRoutes::writerList);
  }

  private static Response writerList(StatePage<StoredRow> page) {
    return Response.json(
        new KeyApi.WriterList(
            Lists.transform(page.items(), KeyRoutes::writer),
            page.next(row -> row.key().slot().toString())));
  }

  private Operation<Response> register(Call call) {
    KeyApi.RegisterRequest epoch = call.json(KeyApi.RegisterRequest.class);
    DekId dek = new DekId(epoch.key());
    return writers
        .register(
            new NodeName(call.wildcard()),
            dek,
            new LocalEpoch(epoch.epoch()),
            Incarnation.parse(epoch.incarnation()))
        .map(done -> registered(dek, done));
  }

  private static Response registered(DekId dek, Done done) {
    Accepted outcome = RegistrationResults.outcomeOf(done);
    String name = Json.name(outcome.acceptance());
    StoredRow stored =
        new StoredRow(new WriterKey(dek, outcome.row().owner().slot()), outcome.row());
    return Response.json(new KeyApi.RegisterResponse(done.revision(), name, writer(stored)));
  }

  private static DekId keyId(Call call) {
    Optional<Long> id = call.number("key");
    checkArgument(id.isPresent(), "?key=ID must name a key.");
    return new DekId(id.get());
  }

  private static Response keyList(KeyLifecycle.Listing listing) {
    return Response.json(
        new KeyApi.KeyList(
            listing.cluster().toString(),
            Lists.transform(listing.keys(), KeyRoutes::key),
            new KeyApi.Schedule(listing.rotationPeriod().toSeconds()),
            listing.kek().map(KeyApi.Keks::of)));
  }

  private static Response progress(Rekey.Progress progress) {
    return Response.json(
        new KeyApi.RekeyProgress(
            progress.since(), Json.name(progress.stage()), progress.remaining()));
  }

  private static KeyApi.Key key(KeyLifecycle.KeyUsage usage) {
    RingKey key = usage.key();
    return new KeyApi.Key(
        key.id().value(),
        Json.name(key.purpose()),
        Json.name(usage.state()),
        Optional.of(Instant.ofEpochMilli(key.createdAt().unixMillis())),
        key.revision(),
        usage.ciphertexts(),
        Math.toIntExact(usage.writers().writers()),
        usage.writers().epochsLeft(),
        key.origin().map(ClusterId::toString));
  }

  private static KeyApi.Writer writer(StoredRow stored) {
    WriterRow row = stored.row();
    return new KeyApi.Writer(
        stored.key().dek().value(),
        stored.key().slot().toString(),
        row.owner().toString(),
        row.firstEpoch().value(),
        row.lastEpoch().value(),
        Optional.of(row.incarnation())
            .filter(Incarnation.class::isInstance)
            .map(Incarnation::toString));
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.server.http.v1;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Lists;
import io.pawl.core.internal.node.routes.KeyMessages;
import io.pawl.core.internal.protocol.KeyApi;
import io.pawl.core.internal.protocol.json.Json;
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
import io.pawl.secrets.server.http.Call;
import io.pawl.secrets.server.http.Response;
import io.pawl.secrets.server.http.Routes;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.keys.KeyService;
import io.pawl.secrets.server.service.keys.WriterService;
import java.util.HexFormat;
import java.util.Optional;

/** Lists the keys, and serves {@code /v1/writers}. */
public record KeyRoutes(KeyService keys, WriterService writers) {

  public void addTo(Routes routes) {
    routes.get("/v1/keys", call -> keys.list().map(KeyMessages::toResponse).map(Response::json));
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
    return writers.list(KeyMessages.requestedKey(call), slot).map(KeyRoutes::writerList);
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

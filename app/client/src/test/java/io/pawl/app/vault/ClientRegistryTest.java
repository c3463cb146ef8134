// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.vault;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import com.sun.net.httpserver.HttpExchange;
import io.pawl.app.client.KeyApi;
import io.pawl.app.client.PawlClient;
import io.pawl.app.client.ScriptedMember;
import io.pawl.app.json.Json;
import io.pawl.domain.Command;
import io.pawl.domain.Result;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.CreatedAt;
import io.pawl.domain.key.DekId;
import io.pawl.domain.key.KeyRing;
import io.pawl.domain.key.Purpose;
import io.pawl.domain.writer.Incarnation;
import io.pawl.domain.writer.LocalEpoch;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.NodeName;
import io.pawl.domain.writer.Registration;
import io.pawl.domain.writer.WriterKey;
import io.pawl.domain.writer.WriterRow;
import io.pawl.ports.Kek;
import io.pawl.ports.contract.InMemoryKek;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A vault uses a cluster over HTTP. Here, a {@link TestCluster} answers. */
final class ClientRegistryTest {
  private static final String WRITERS = "/v1/writers/";
  private static final NodeName NAME = new NodeName("billing");

  private final Kek kek = new InMemoryKek(1);
  private final TestCluster cluster = new TestCluster(kek);

  @Test
  void a_vault_registers_over_http_and_under_its_next_name_if_its_slot_is_taken(
      @TempDir Path folder) {
    NodeName other = NoncesProperties.anotherWithTheSlotOf(NAME);
    new Vault(cluster, other, kek, Purpose.STORAGE, Optional.empty())
        .seal(new byte[1], new byte[1]);
    try (ScriptedMember member = ScriptedMember.start(this::answer);
        PawlClient pawl = PawlClient.connect(member.address());
        Vault vault = Vault.open(pawl, NAME.value(), kek, folder.resolve("keys"))) {
      assertThat(vault.open(vault.seal(new byte[9], new byte[1]), new byte[1])).hasSize(9);
      assertThat(
              cluster
                  .tables()
                  .writers()
                  .list(cluster.tables().keys().activeStorageKey().orElseThrow(), Optional.empty())
                  .items())
          .extracting(row -> row.row().owner())
          .containsExactlyInAnyOrder(NodeId.of(other), NodeId.of(NAME.afterCollisions(1)));
    }
  }

  private void answer(HttpExchange request) throws IOException {
    String path = request.getRequestURI().getPath();
    if (path.equals("/v1/keys")) {
      ScriptedMember.json(
          request, 200, Json.write(keys(cluster.tables().keys().ring().orElseThrow())));
      return;
    }
    NodeId node = NodeId.of(new NodeName(path.substring(WRITERS.length())));
    if (request.getRequestMethod().equals("POST")) {
      KeyApi.RegisterRequest asked =
          Json.read(request.getRequestBody().readAllBytes(), KeyApi.RegisterRequest.class);
      Registration registration =
          new Registration(
              new DekId(asked.key()),
              node,
              new LocalEpoch(asked.epoch()),
              Incarnation.Present.parse(asked.incarnation()));
      Result.Done done = cluster.decide(new Command.Register(registration)).orThrow();
      KeyApi.Writer writer = writer(asked.key(), done.registration().orElseThrow().row());
      ScriptedMember.json(request, 200, Json.write(KeyApi.RegisterResponse.of(done, writer)));
      return;
    }
    long key = Long.parseLong(request.getRequestURI().getQuery().substring("key=".length()));
    Optional<WriterRow> row =
        cluster.tables().writers().get(new WriterKey(new DekId(key), node.slot()));
    if (row.isPresent()) {
      ScriptedMember.json(request, 200, Json.write(writer(key, row.get())));
    } else {
      ScriptedMember.problem(request, 404, Sentinel.WRITER_UNKNOWN);
    }
  }

  private static KeyApi.Writer writer(long key, WriterRow row) {
    return new KeyApi.Writer(
        key,
        row.owner().slot().toString(),
        row.owner().toString(),
        row.firstEpoch().value(),
        row.lastEpoch().value(),
        Optional.of(row.incarnation().toString()));
  }

  private static KeyApi.KeyList keys(KeyRing ring) {
    return new KeyApi.KeyList(
        TestCluster.ID.toString(),
        Lists.transform(
            ring.keys(),
            key ->
                new KeyApi.Key(
                    key.id().value(),
                    key.purpose(),
                    ring.stateOf(key),
                    key.createdAt() instanceof CreatedAt.Recorded recorded
                        ? Optional.of(Instant.ofEpochMilli(recorded.unixMillis()))
                        : Optional.empty(),
                    key.revision(),
                    key.wrapped().bytes(),
                    0,
                    0,
                    LocalEpoch.MAX,
                    Optional.empty())));
  }
}

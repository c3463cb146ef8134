// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.vault;

import io.pawl.app.client.KeyApi;
import io.pawl.app.client.PawlClient;
import io.pawl.domain.Result;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.writer.NodeId;
import io.pawl.domain.writer.NodeName;
import io.pawl.domain.writer.Registration;
import io.pawl.domain.writer.WriterKey;
import io.pawl.domain.writer.WriterRow;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** The registry of a cluster, as a client of it. The methods wait for the answer. */
record ClientRegistry(PawlClient client, NodeName writer) implements Vault.Cluster {

  @Override
  public WrappedKeys keys() {
    KeyApi.KeyList keys = client.keys();
    return keys.ring()
        .map(ring -> new WrappedKeys(keys.clusterId(), ring))
        .orElseThrow(() -> new Fault(Sentinel.NOT_BOOTSTRAPPED, "The cluster has no keys yet."));
  }

  @Override
  public CompletableFuture<Optional<WriterRow>> row(WriterKey key) {
    NodeName name =
        IntStream.range(0, NodeName.MAX_NAMES)
            .mapToObj(writer::afterCollisions)
            .filter(each -> NodeId.of(each).slot().equals(key.slot()))
            .findFirst()
            .orElseThrow();
    return CompletableFuture.supplyAsync(() -> client.writer(name, key.dek()), Runnable::run);
  }

  @Override
  public CompletableFuture<Result> register(Registration registration) {
    NodeName name = writer.nameOf(registration.node()).orElseThrow();
    return CompletableFuture.supplyAsync(
        () -> client.registerWriter(name, registration), Runnable::run);
  }
}

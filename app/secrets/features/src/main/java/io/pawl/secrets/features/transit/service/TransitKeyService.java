// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.service;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.domain.fault.Fault;
import io.pawl.domain.machine.Result;
import io.pawl.secrets.api.error.TransitError;
import io.pawl.secrets.features.transit.state.TransitChange;
import io.pawl.secrets.features.transit.state.TransitKey;
import io.pawl.secrets.features.transit.state.TransitRefusal;
import io.pawl.secrets.features.transit.state.TransitTable;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.service.Listings;
import io.pawl.secrets.server.state.mount.Mount;
import io.pawl.secrets.server.state.policy.Capability;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Creates, rotates, configures and deletes transit keys. A change returns the key, unless another
 * request has already deleted it.
 */
public record TransitKeyService(TransitCipher cipher) {
  private static final int BYTES_PER_LISTED_VERSION = 256;

  /**
   * A key, without its material.
   *
   * @param createdAt of each version that can decrypt, in Unix milliseconds
   */
  public record Description(TransitKey key, SortedMap<Long, Long> createdAt) {}

  public Operation<Description> get(TransitKeyPath path) {
    return Operation.read(
            "transit-key.get",
            path.permission("keys/%s", Capability.READ),
            context -> describe(path.existing(context), context))
        .withResources(path.toString());
  }

  public Operation<List<String>> list(Mount mount) {
    return Listings.of(
            "transit-key.list",
            mount.path() + "keys/",
            state -> TransitTable.names(state, mount.id()))
        .withResources(mount.path());
  }

  /** Creates a key, unless it exists. */
  public Operation<Optional<Description>> create(TransitKeyPath path, long autoRotatePeriod) {
    return change(
        "transit-key.create",
        path,
        "keys/%s",
        context ->
            cipher
                .generate(path.name(), context)
                .thenApply(
                    material -> new TransitChange.Create(path.name(), autoRotatePeriod, material)));
  }

  public Operation<Optional<Description>> rotate(TransitKeyPath path) {
    return change(
        "transit-key.rotate",
        path,
        "keys/%s/rotate",
        context ->
            cipher
                .generate(path.name(), context)
                .thenApply(
                    material -> new TransitChange.Rotate(path.name(), Optional.empty(), material)));
  }

  public Operation<Optional<Description>> configure(TransitKeyPath path, TransitKey.Update update) {
    checkState(update.minAvailableVersion().isEmpty(), "Trimming has its own permission.");
    TransitChange change = new TransitChange.Configure(path.name(), update);
    return change(
        "transit-key.configure", path, "keys/%s/config", context -> completedFuture(change));
  }

  /** Destroys the versions below this one. */
  public Operation<Optional<Description>> trim(TransitKeyPath path, long minAvailableVersion) {
    checkArgument(minAvailableVersion > 0, "min_available_version must be at least 1.");
    TransitChange change =
        new TransitChange.Configure(path.name(), TransitKey.Update.trimTo(minAvailableVersion));
    return change("transit-key.trim", path, "keys/%s/trim", context -> completedFuture(change));
  }

  public Operation<Result.Done> delete(TransitKeyPath path) {
    return Operation.proposing(
            "transit-key.delete",
            path.permission("keys/%s", Capability.DELETE),
            new TransitChange.Delete(path.name()))
        .withResources(path.toString());
  }

  private static Operation<Optional<Description>> change(
      String name,
      TransitKeyPath path,
      String endpoint,
      Operation.Body<Context, TransitChange> change) {
    return Operation.write(
            name,
            path.permission(endpoint, Capability.UPDATE),
            context ->
                change
                    .run(context)
                    .thenCompose(context::proposeOrFail)
                    .thenCompose(done -> context.barrier())
                    .thenCompose(applied -> describeIfPresent(path, context)))
        .withResources(path.toString());
  }

  private static CompletableFuture<Optional<Description>> describeIfPresent(
      TransitKeyPath path, Context context) {
    return TransitTable.key(context.state(), path.name())
        .map(key -> describe(key, context).thenApply(Optional::of))
        .orElse(completedFuture(Optional.empty()));
  }

  private static CompletableFuture<Description> describe(TransitKey key, Context context) {
    context.reserve((key.latestVersion() - key.minDecryptionVersion()) * BYTES_PER_LISTED_VERSION);
    return context.blocking(
        () -> {
          SortedMap<Long, Long> createdAt = new TreeMap<>();
          for (long number = key.minDecryptionVersion(); number <= key.latestVersion(); number++) {
            TransitTable.version(context.state(), key.name(), number)
                .ifPresent(it -> createdAt.put(it.number(), it.material().createdAt()));
          }
          return new Description(key, createdAt);
        });
  }

  static Fault unknownKey() {
    return TransitError.TRANSIT_KEY_UNKNOWN.fault(
        TransitRefusal.TRANSIT_KEY_UNKNOWN.format().message());
  }
}

// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.features.transit.service;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.core.internal.replica.jobs.Failures;
import io.pawl.domain.fault.CoreError;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.registry.DekId;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.system.Entropy;
import io.pawl.secrets.features.transit.state.TransitChange;
import io.pawl.secrets.features.transit.state.TransitKey;
import io.pawl.secrets.features.transit.state.TransitTable;
import io.pawl.secrets.server.pipeline.Context;
import io.pawl.secrets.server.pipeline.Operation;
import io.pawl.secrets.server.pipeline.Outcome;
import io.pawl.secrets.server.state.policy.Capability;
import io.pawl.secrets.server.state.policy.Permission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypts and decrypts for clients. These are reads: each passes a barrier, and none writes to the
 * log unless the key needs a new version first.
 *
 * <p>The operations take batches. An item that is malformed or not authentic fails on its own, even
 * if its supplier throws. Any other failure fails the batch.
 */
public record TransitService(TransitCipher cipher, Entropy entropy) {
  private static final Logger LOG = LoggerFactory.getLogger(TransitService.class);
  private static final Set<Sentinel> ITEM_FAULTS =
      Set.of(CoreError.INPUT_MALFORMED, CoreError.INTEGRITY);

  /**
   * One item of a batch.
   *
   * @param keyVersion the version to encrypt under, or 0 for the latest
   */
  public record Item<T>(T content, Bytes associatedData, long keyVersion) {
    <R> Item<R> with(R other) {
      return new Item<>(other, associatedData, keyVersion);
    }
  }

  /** A new key for a client's own use, and its ciphertext. */
  public record DataKey(Optional<Bytes> plaintext, Ciphertext ciphertext) {}

  /** Creates the key if it is missing. That needs {@code create} instead of {@code update}. */
  public Operation<List<Outcome<Ciphertext>>> encrypt(
      TransitKeyPath path, List<Supplier<Item<Bytes>>> items) {
    return withKey(
            "transit.encrypt",
            path,
            path.permission("encrypt/%s", Capability.CREATE, Capability.UPDATE),
            key -> each(items, key::encrypt))
        .withPrerequisite(
            context ->
                createIfMissing(path, context)
                    .thenCompose(key -> rotateIfRestored(path, key, context)));
  }

  public Operation<List<Outcome<Bytes>>> decrypt(
      TransitKeyPath path, List<Supplier<Item<Ciphertext>>> items) {
    return withKey(
        "transit.decrypt",
        path,
        path.permission("decrypt/%s", Capability.UPDATE),
        key -> each(items, key::decrypt));
  }

  /** Encrypts ciphertexts again, without revealing their plaintexts. */
  public Operation<List<Outcome<Ciphertext>>> rewrap(
      TransitKeyPath path, List<Supplier<Item<Ciphertext>>> items) {
    return withKey(
            "transit.rewrap",
            path,
            path.permission("rewrap/%s", Capability.UPDATE),
            key -> each(items, key::rewrap))
        .withPrerequisite(context -> rotateIfRestored(path, path.existing(context), context));
  }

  /**
   * Generates a data key.
   *
   * @param bits an item whose content is the key length, in bits
   */
  public Operation<DataKey> dataKey(
      TransitKeyPath path, boolean revealsPlaintext, Item<Long> bits) {
    checkArgument(
        Set.of(128L, 256L, 512L).contains(bits.content()), "bits must be 128, 256 or 512.");
    String endpoint = revealsPlaintext ? "datakey/plaintext/%s" : "datakey/wrapped/%s";
    return withKey(
            "transit.datakey",
            path,
            path.permission(endpoint, Capability.UPDATE),
            key -> {
              Bytes secret =
                  Bytes.wrap(entropy.nextBytes(bits.content().intValue() / Byte.SIZE).array());
              Optional<Bytes> revealed = revealsPlaintext ? Optional.of(secret) : Optional.empty();
              return key.encrypt(bits.with(secret))
                  .thenApply(wrapped -> new DataKey(revealed, wrapped));
            })
        .withPrerequisite(context -> rotateIfRestored(path, path.existing(context), context));
  }

  /** A read that looks up a key, works with it, and zeroes its material. */
  private <T> Operation<T> withKey(
      String name,
      TransitKeyPath path,
      Permission permission,
      Function<TransitKeyHandle, CompletableFuture<T>> work) {
    return Operation.read(
            name,
            permission,
            context -> new TransitKeyHandle(cipher, path.existing(context), context).use(work))
        .withResources(path.toString());
  }

  private CompletableFuture<TransitKey> createIfMissing(
      TransitKeyPath path, Context.Prerequisite context) {
    Permission update = path.permission("encrypt/%s", Capability.UPDATE);
    Optional<TransitKey> existing = TransitTable.key(context.state(), path.name());
    if (existing.isPresent()) {
      context.require(update);
      return completedFuture(existing.get());
    }
    context.require(path.permission("encrypt/%s", Capability.CREATE));
    return cipher
        .generate(path.name(), context)
        .thenCompose(material -> context.commit(new TransitChange.Create(path.name(), 0, material)))
        .thenApply(
            done -> {
              if (done.version() == 0) {
                // No version was added, so another request created the key first.
                context.require(update);
              }
              return path.existing(context);
            });
  }

  /** Adds a version if the latest one was restored from a backup, and so only decrypts. */
  private CompletableFuture<Void> rotateIfRestored(
      TransitKeyPath path, TransitKey key, Context.Prerequisite context) {
    Optional<DekId> restored = TransitTable.latestIfRestored(context.state(), key);
    if (restored.isEmpty()) {
      return completedFuture(null);
    }
    return cipher
        .generate(key.name(), context)
        .thenCompose(
            material -> context.commit(new TransitChange.Rotate(key.name(), restored, material)))
        .thenAccept(
            done -> {
              if (done.version() > 0) {
                LOG.warn(
                    "Rotated {} to version {} after a restore or a recovery. No backup has that version, so take a new one with `pawl backup create`.",
                    path,
                    done.version());
              }
            });
  }

  /** Processes one item after another, because a context is not thread-safe. */
  private static <I, R> CompletableFuture<List<Outcome<R>>> each(
      List<Supplier<I>> items, Function<I, CompletableFuture<R>> work) {
    List<Outcome<R>> outcomes = new ArrayList<>();
    CompletableFuture<Void> previous = completedFuture(null);
    for (Supplier<I> item : items) {
      previous =
          previous.thenCompose(
              done ->
                  completedFuture(item)
                      .thenApply(Supplier::get)
                      .thenCompose(work)
                      .handle(TransitService::outcome)
                      .thenAccept(outcomes::add));
    }
    return previous.thenApply(done -> outcomes);
  }

  private static <R> Outcome<R> outcome(R value, @Nullable Throwable thrown) {
    if (thrown == null) {
      return new Outcome.Success<>(value);
    }
    Fault fault = Failures.faultOf(thrown);
    if (!ITEM_FAULTS.contains(fault.sentinel())) {
      throw fault;
    }
    return new Outcome.Failure<>(fault, Optional.empty());
  }
}

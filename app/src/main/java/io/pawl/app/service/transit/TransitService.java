// SPDX-License-Identifier: Apache-2.0
package io.pawl.app.service.transit;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.pawl.app.pipeline.Context;
import io.pawl.app.pipeline.Operation;
import io.pawl.app.pipeline.Outcome;
import io.pawl.app.pipeline.Pipeline;
import io.pawl.domain.Command;
import io.pawl.domain.Result.Done;
import io.pawl.domain.access.Capability;
import io.pawl.domain.access.Permission;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Sentinel;
import io.pawl.domain.key.DekId;
import io.pawl.domain.transit.TransitChange;
import io.pawl.domain.transit.TransitKey;
import io.pawl.domain.wire.Bytes;
import io.pawl.ports.Entropy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts and decrypts for clients. These are reads: each passes a barrier, and none writes to the
 * log unless the key needs a new version first.
 *
 * <p>The operations take batches. A bad item fails on its own, and anything else fails the batch.
 */
public record TransitService(TransitCipher cipher, Entropy entropy) {
  public static final int MAX_BATCH_SIZE = 1000;

  private static final Set<Sentinel> ITEM_FAULTS =
      Set.of(Sentinel.INPUT_MALFORMED, Sentinel.INTEGRITY);

  /**
   * One item of a batch.
   *
   * @param keyVersion the version to encrypt under, or 0 for the latest
   */
  public record Item<T>(T content, Bytes associatedData, long keyVersion) {}

  /** A new key for a client's own use, and its ciphertext. */
  public record DataKey(Optional<Bytes> plaintext, Ciphertext ciphertext) {
    @Override
    public String toString() {
      return "data key";
    }
  }

  /** Creates the key if it is missing. That needs {@code create} instead of {@code update}. */
  public Operation<List<Outcome<Ciphertext>>> encrypt(KeyPath path, List<Item<Bytes>> items) {
    return Operation.read(
            "transit.encrypt",
            path.permission("encrypt/%s", Capability.CREATE, Capability.UPDATE),
            context ->
                createIfMissing(path, context)
                    .thenCompose(exists -> forEncryption(path, context))
                    .thenCompose(
                        key ->
                            using(
                                key,
                                context,
                                inUse ->
                                    each(
                                        items,
                                        item ->
                                            inUse.encrypt(
                                                item.content(),
                                                item.associatedData(),
                                                item.keyVersion())))))
        .mayWrite()
        .withResources(path.toString());
  }

  public Operation<List<Outcome<Bytes>>> decrypt(KeyPath path, List<Item<Ciphertext>> items) {
    return Operation.read(
            "transit.decrypt",
            path.permission("decrypt/%s", Capability.UPDATE),
            context ->
                using(
                    path.existing(context),
                    context,
                    inUse ->
                        each(items, item -> inUse.decrypt(item.content(), item.associatedData()))))
        .withResources(path.toString());
  }

  /** Encrypts ciphertexts again, without revealing their plaintexts. */
  public Operation<List<Outcome<Ciphertext>>> rewrap(KeyPath path, List<Item<Ciphertext>> items) {
    return Operation.read(
            "transit.rewrap",
            path.permission("rewrap/%s", Capability.UPDATE),
            context ->
                forEncryption(path, context)
                    .thenCompose(
                        key ->
                            using(key, context, inUse -> each(items, item -> rewrap(item, inUse)))))
        .mayWrite()
        .withResources(path.toString());
  }

  private static CompletableFuture<Ciphertext> rewrap(Item<Ciphertext> item, KeyInUse key) {
    return key.decrypt(item.content(), item.associatedData())
        .thenCompose(plaintext -> key.encrypt(plaintext, item.associatedData(), item.keyVersion()));
  }

  /**
   * Generates a data key.
   *
   * @param bits its content is the length of the key
   */
  public Operation<DataKey> dataKey(KeyPath path, boolean revealsPlaintext, Item<Long> bits) {
    checkArgument(
        Set.of(128L, 256L, 512L).contains(bits.content()), "bits must be 128, 256 or 512.");
    Bytes secret = Bytes.wrap(entropy.nextBytes(bits.content().intValue() / Byte.SIZE).array());
    return Operation.read(
            "transit.datakey",
            path.permission(
                revealsPlaintext ? "datakey/plaintext/%s" : "datakey/wrapped/%s",
                Capability.UPDATE),
            context ->
                forEncryption(path, context)
                    .thenCompose(
                        key ->
                            using(
                                key,
                                context,
                                inUse ->
                                    inUse.encrypt(
                                        secret, bits.associatedData(), bits.keyVersion()))))
        .map(
            ciphertext ->
                new DataKey(Optional.of(secret).filter(it -> revealsPlaintext), ciphertext))
        .mayWrite()
        .withResources(path.toString());
  }

  private CompletableFuture<Void> createIfMissing(KeyPath path, Context context) {
    Permission update = path.permission("encrypt/%s", Capability.UPDATE);
    if (context.state().transit().key(path.name()).isPresent()) {
      context.require(update);
      return completedFuture(null);
    }
    context.require(path.permission("encrypt/%s", Capability.CREATE));
    return cipher
        .generate(path.name(), context)
        .thenCompose(
            material -> commit(new TransitChange.Create(path.name(), 0, material), context))
        .thenAccept(
            done -> {
              if (done.version() == 0) {
                // Another request created the key first.
                context.require(update);
              }
            });
  }

  /** The key, with a new version if its latest one was restored from a backup. */
  private CompletableFuture<TransitKey> forEncryption(KeyPath path, Context context) {
    TransitKey key = path.existing(context);
    Optional<DekId> restored = context.state().transit().latestIfRestored(key);
    if (restored.isEmpty()) {
      return completedFuture(key);
    }
    return cipher
        .generate(key.name(), context)
        .thenCompose(
            material -> commit(new TransitChange.Rotate(key.name(), restored, material), context))
        .thenApply(rotated -> path.existing(context));
  }

  private static CompletableFuture<Done> commit(TransitChange change, Context context) {
    return context.commitPrerequisite(new Command.ChangeTransit(change));
  }

  private <T> CompletableFuture<T> using(
      TransitKey key, Context context, Function<KeyInUse, CompletableFuture<T>> work) {
    KeyInUse inUse = new KeyInUse(cipher, key, context);
    return completedFuture(inUse).thenCompose(work).whenComplete((value, failure) -> inUse.close());
  }

  /** Processes one item after another, because a context is not thread-safe. */
  private static <I, R> CompletableFuture<List<Outcome<R>>> each(
      List<I> items, Function<I, CompletableFuture<R>> work) {
    List<Outcome<R>> outcomes = new ArrayList<>();
    CompletableFuture<Void> previous = completedFuture(null);
    for (I item : items) {
      previous =
          previous.thenCompose(
              done ->
                  completedFuture(item)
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
    Fault fault = Pipeline.faultOf(thrown);
    if (!ITEM_FAULTS.contains(fault.sentinel())) {
      throw fault;
    }
    return new Outcome.Failure<>(fault, Optional.empty());
  }
}
